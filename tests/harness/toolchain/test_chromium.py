"""Chromium and axe-core, with an npm that is a shell script."""

from pathlib import Path

import pytest

from e2e.toolchain.chromium import AXE_VERSION, find_axe, find_chromium, font_variables
from e2e.toolchain.progress import ProgramError


@pytest.fixture(autouse=True)
def bare_machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setenv("DNSAPI_CACHE", str(tmp_path / "cache"))
    monkeypatch.delenv("CHROMIUM", raising=False)


def test_an_archive_with_another_checksum_is_refused(tmp_path: Path) -> None:
    (tmp_path / "npm").write_text(f"#!/bin/sh\necho other > axe-core-{AXE_VERSION}.tgz\n")
    (tmp_path / "npm").chmod(0o755)
    with pytest.raises(ProgramError, match="the checksum does not match"):
        find_axe()


def test_an_installed_browser_keeps_the_fonts_of_the_machine(tmp_path: Path) -> None:
    (tmp_path / "google-chrome").touch(0o755)
    assert find_chromium() == tmp_path / "google-chrome"
    assert font_variables(find_chromium()) == {}


def test_without_apt_the_errors_say_what_to_install() -> None:
    with pytest.raises(ProgramError, match="Install chromium, or set CHROMIUM"):
        find_chromium()
    with pytest.raises(ProgramError, match="Install npm"):
        find_axe()
