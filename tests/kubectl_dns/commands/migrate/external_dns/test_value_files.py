"""Each release gets its own files of values."""

from pathlib import Path

import pytest
import yaml

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.migrate.external_dns.installations import OFFICIAL, Document, application, release


def owners(root: Path, files: dict[str, Document], *passed: str, status: int = 0) -> dict[str, str]:
    for name, document in files.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(yaml.safe_dump(document))
    done = called("migrate", "external-dns", "--offline", *(f"--filename={root / one}" for one in passed or files))
    done.expect(status)
    return {one["metadata"]["name"][0]: one["spec"]["takeOver"]["txtOwnerId"] for one in yaml.safe_load_all(done.out)}


VALUES = {f"{one}/values.yaml": {**OFFICIAL, "txtOwnerId": one} for one in "ab"}
FLUX = {f"{one}/hr.yaml": release({}, releaseName=one, valuesFrom=[{"kind": "ConfigMap", "name": one}]) for one in "ab"}
ARGO = {f"apps/{one}.yaml": application(one, valueFiles=[f"$values/{one}/values.yaml"]) for one in "ab"}
CHECKOUT: dict[str, Document] = {
    ".git/HEAD": {},
    **{
        f"{one}/kustomization.yaml": {"configMapGenerator": [{"name": one, "files": ["./values.yaml"]}]} for one in "ab"
    },
}


@pytest.mark.parametrize(("releases", "status", "translated"), [(FLUX, 1, {"a": "a"}), (ARGO, 2, {})])
def test_values_of_two_releases_are_not_mixed(
    tmp_path: Path, releases: dict[str, Document], status: int, translated: dict[str, str]
) -> None:
    assert owners(tmp_path, releases | VALUES) == {"a": "a", "b": "b"}
    assert owners(tmp_path, {}, *releases, "a/values.yaml", status=status) == translated


@pytest.mark.parametrize("releases", [FLUX, ARGO])
def test_values_are_found_in_the_checkout(tmp_path: Path, releases: dict[str, Document]) -> None:
    assert owners(tmp_path, releases | VALUES | CHECKOUT, *releases) == {"a": "a", "b": "b"}


def test_no_file_outside_the_checkout_is_read(tmp_path: Path) -> None:
    files = {"git/.git/HEAD": {}, "git/app.yaml": application(valueFiles=["$values/../a/values.yaml"])}

    assert owners(tmp_path, files | VALUES, "git/app.yaml", status=1) == {}
