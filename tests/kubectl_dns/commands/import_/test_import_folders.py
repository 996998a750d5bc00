"""Folders are read as they stand, and nothing outside of those that the user names."""

import json
from pathlib import Path

import pytest

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.imported import Imported, imported

DOMAIN = "--domain=example.com"


def write(root: Path, files: str) -> None:
    """Give the files one record each, named a, b and so on."""
    for name, file in zip("abcdef", files.split(), strict=False):
        (root / file).parent.mkdir(parents=True, exist_ok=True)
        (root / file).write_text(f"{name}: {{type: A, value: 192.0.2.1}}")


def read(folder: Path, *options: str) -> Imported:
    done = called("import", folder, "--zone=dns/z", "-ojson", "--strict", *options)
    return Imported(done.status, done.err, json.loads(done.out))


@pytest.mark.parametrize(
    ("files", "arguments", "names", "status"),
    [
        ("example.com./.yaml example.com./*.yaml example.com./README.md", "example.com.", "ab", 0),
        ("example.com.zone/x.yaml example.com.zone/y.z.yaml", "example.com.zone", "ab", 0),
        ("z/$example.com.yaml z/www.yaml", "z", "ab", 0),
        ("example.com.own/y.z.yaml", f"example.com.own {DOMAIN}", "a", 0),
        ("example.com./x.yaml example.com.yaml example.com.au.yaml example.com.au./x.yaml", f". {DOMAIN}", "ab", 0),
        ("example.com._0_base.yaml example.com._1_aws.yaml c.example.com._0_base.yaml", f". {DOMAIN}", "ab", 0),
        ("example.com./x.yaml example.com.yaml", "example.com.", "a", 1),
        ("example.com./x.yaml example.com./y.yml", "example.com.", "a", 1),
        ("example.com.yaml example.com.own/x.yaml", f". {DOMAIN}", "a", 1),
        ("example.com/example.com.yaml example.com/example.org.yaml", f"example.com {DOMAIN}", "a", 1),
    ],
)
def test_the_files_of_one_zone_are_read_or_named(
    files: str, arguments: str, names: str, status: int, tmp_path: Path
) -> None:
    write(tmp_path, files)
    folder, *options = arguments.split()
    done = read(tmp_path / folder, *options)

    assert (done.status, done.answer["domain"], {name for name, _ in done.specs}) == (status, "example.com", set(names))


@pytest.mark.parametrize("files", ["example.org.yaml example.net.yaml", "in/$example.com.yaml out/$example.com.yaml"])
def test_zones_are_never_mixed(files: str, tmp_path: Path) -> None:
    write(tmp_path, files)

    assert read(tmp_path, DOMAIN).status == 2


@pytest.mark.parametrize(("link", "target"), [("example.com.yaml", "out/x.yaml"), ("example.com.", "out")])
def test_a_link_out_of_the_folder_needs_the_root(link: str, target: str, tmp_path: Path) -> None:
    write(tmp_path, "out/x.yaml zones/example.org.yaml")
    (tmp_path / "zones" / link).symlink_to(tmp_path / target)

    assert "--include-root" in read(tmp_path / "zones", DOMAIN).said
    assert list(read(tmp_path / "zones", DOMAIN, f"--include-root={tmp_path}").specs) == [("a", "A")]


@pytest.mark.parametrize(("form", "part"), [("$INCLUDE {}", "a 60 TXT x"), ("a: !include {}", "{type: TXT, value: x}")])
@pytest.mark.parametrize(("name", "status"), [("../part", 0), ("../../part", 2), ("../link", 2)])
def test_includes_stay_below_the_root(form: str, part: str, name: str, status: int, tmp_path: Path) -> None:
    (zones := tmp_path / "root" / "zones").mkdir(parents=True)
    for folder in (tmp_path, zones.parent):
        (folder / "part").write_text(part)
    (zones.parent / "link").symlink_to(tmp_path / "part")

    assert imported(zones, form.format(name), DOMAIN, f"--include-root={zones.parent}").status == status


@pytest.mark.parametrize("options", [[], [DOMAIN]])
def test_a_folder_of_zone_files_asks_for_one_file(options: list[str], tmp_path: Path) -> None:
    (tmp_path / "db.example.com").write_text("a 60 A 192.0.2.1")

    assert "name a file" in read(tmp_path, *options).said
