"""A provider of another project gets its CRD, rights, chart and Dockerfile from the generator."""

import sys
from pathlib import Path
from unittest import mock

import pytest

from libdnsapi.api.provider_table import ProviderRow
from tests.charts.conftest import Render, RenderError
from tests.charts.rights import EXPECTED, ROUTE53, leases, rights
from tests.charts.values import arguments, named
from tests.examples.provider import FILE, ZONEFILES
from tools.outside_provider import main
from tools.providers.agreement import check_row

GROUP = "zonefiles.example.com"
DEFINITIONS = FILE.with_name("definitions.yaml")


def generate(code: Path, provider: Path, folder: Path) -> int:
    """Run the generator, and forget the module that it imports."""
    with mock.patch.object(sys, "path", [*sys.path]):
        try:
            return main([str(code), str(provider), str(folder)])
        finally:
            sys.modules.pop(code.stem, None)


@pytest.fixture(scope="module")
def output(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = tmp_path_factory.mktemp("zonefiles")
    assert generate(FILE, DEFINITIONS, folder) == 0
    return folder


def test_the_chart_has_the_kind_the_provider_object_and_the_options(render: Render, output: Path) -> None:
    values = {"settings": {"root": "/zones", "driftInterval": "1h"}}
    documents = render(values, chart=output / "chart", arguments=["--include-crds"])
    settings = ZONEFILES.ZoneFilesSettings(_cli_parse_args=arguments(documents, "zonefiles"))

    assert named(documents, "CustomResourceDefinition", f"zonefolders.{GROUP}")["spec"]["names"]["kind"] == "ZoneFolder"
    assert named(documents, "Provider", GROUP)["spec"]["display"] == {"name": "Zone files"}
    assert (settings.root, settings.drift_interval.total_seconds()) == (Path("/zones"), 3600)


def test_it_has_the_rights_of_a_built_in_provider_on_its_own_kind(render: Render, output: Path) -> None:
    expected = {
        (GROUP, resource.replace("route53identities", "zonefolders"), verbs)
        if group == ROUTE53
        else (group, resource.replace(ROUTE53, GROUP), verbs)
        for group, resource, verbs in EXPECTED["route53"]
    }

    assert rights(render(chart=output / "chart")) == {
        "zonefiles": expected,
        "zonefiles in dns-system": leases("zonefiles"),
    }


def test_a_misspelt_setting_stops_the_installation(render: Render, output: Path) -> None:
    with pytest.raises(RenderError, match="additional properties 'rot' not allowed"):
        render({"settings": {"rot": "/zones"}}, chart=output / "chart")


def test_the_image_starts_the_module_as_a_numeric_user(output: Path) -> None:
    dockerfile = (output / "Dockerfile").read_text()

    assert "\nCOPY zonefiles.py /app/zonefiles.py\n" in dockerfile
    assert dockerfile.endswith('\nUSER 65532:65532\nENTRYPOINT ["python", "-m", "zonefiles"]\n')


@pytest.mark.parametrize(
    ("old", "new", "provider", "problem"),
    [
        ("CONTROLLER = ", "OTHER = ", DEFINITIONS, "zonefiles has no CONTROLLER"),
        ('"dnsapi-zonefiles"', '"zonefiles"', DEFINITIONS, "the process name must be dnsapi-NAME"),
        ('"ZoneFolder"', '"Folder"', DEFINITIONS, f"identity ZoneFolder.{GROUP}, but the code has Folder.{GROUP}"),
        ("", "", FILE.with_name("zone.yaml"), "must have one Provider object, but has 0"),
    ],
)
def test_wrong_input_is_reported_and_nothing_is_written(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], old: str, new: str, provider: Path, problem: str
) -> None:
    code = tmp_path / FILE.name
    code.write_text(FILE.read_text().replace(old, new))

    assert generate(code, provider, tmp_path / "output") == 1
    assert problem in capsys.readouterr().err
    assert not (tmp_path / "output").exists()


@pytest.mark.parametrize(
    ("packaging", "problem"),
    [
        ("shortname: x", "packaging.yaml: shortname: is not a known field (known: service, "),
        ("shortName: Z_Folder", "packaging.yaml: shortName: String should match"),
        ("columns: {Folder: spec.folder}", "packaging.yaml: columns.Folder: String should match"),
        ("rights: [{group: '', resources: [pods], verbs: [gett]}]", "gett is not a verb"),
        ("columns: {", 'packaging.yaml", line 1'),
        ("hints: {settings.rot: x}", "settings.root"),
    ],
)
def test_a_mistake_in_the_packaging_is_named(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], packaging: str, problem: str
) -> None:
    code = tmp_path / FILE.name
    code.write_text(FILE.read_text())
    (tmp_path / "packaging.yaml").write_text(packaging)

    assert generate(code, DEFINITIONS, tmp_path / "output") == 1
    assert problem in capsys.readouterr().err


def test_swapped_arguments_are_named(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert generate(DEFINITIONS, FILE, tmp_path) == 1
    assert "the first argument must be a .py file" in capsys.readouterr().err


def test_a_file_of_the_user_is_not_overwritten(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "Dockerfile").write_text("FROM mine")

    assert generate(FILE, DEFINITIONS, tmp_path) == 1
    assert "Dockerfile exists and was not generated" in capsys.readouterr().err
    assert [(one.name, one.read_text()) for one in tmp_path.iterdir()] == [("Dockerfile", "FROM mine")]


def test_a_second_run_removes_only_its_own_earlier_crds(tmp_path: Path) -> None:
    crds = tmp_path / "chart" / "crds"
    generate(FILE, DEFINITIONS, tmp_path)
    (crds / "zonefolders.yaml").rename(crds / "earlier.yaml")
    (crds / "mine.yaml").write_text("kind: CustomResourceDefinition")

    assert generate(FILE, DEFINITIONS, tmp_path) == 0
    assert sorted(one.name for one in crds.iterdir()) == ["mine.yaml", "zonefolders.yaml"]


def test_a_row_must_name_the_kind_that_the_code_has() -> None:
    row, identities = ProviderRow("acme", "Acme", "AcmeIdentity"), ZONEFILES.CONTROLLER.identities.resource

    with pytest.raises(ValueError, match="kind AcmeIdentity, but providers/acme_controller has ZoneFolder"):
        check_row(row, identities, "dnsapi-acme")
