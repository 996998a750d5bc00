"""A provider of another project gets its CRD, rights, chart and Dockerfile from the generator."""

import sys
from pathlib import Path
from unittest import mock

import pytest

from tests.charts.conftest import Render, RenderError
from tests.charts.test_rbac import EXPECTED, ROUTE53, leases, rights
from tests.charts.values import arguments, named
from tests.examples.test_provider import FILE, ZONEFILES
from tools.outside_provider import main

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
        else (group, resource, verbs)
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
