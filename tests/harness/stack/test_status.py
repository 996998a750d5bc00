"""`make status` shows every part that `make down` would end."""

from pathlib import Path
from unittest.mock import Mock

import pytest

from e2e.stack import Layout
from e2e.stack.tables import print_status


@pytest.mark.parametrize("provider", ["azure", "bridge", "cloudflare", "google"])
def test_the_parts_of_a_demo_are_listed(provider: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    layout = Layout(tmp_path)
    for folder in (layout.pids, layout.ports("").parent):
        folder.mkdir()
    for name in (f"{provider}_controller", f"{provider}-emulator", "webhook"):
        (layout.pids / f"{name}.pid").touch()
    layout.ports(f"{provider}-emulator").write_text('{"http": "http://emulator"}')
    others = {"control_plane.server": "", "emulator.http": "", "runner.metrics_url.return_value": ""}

    print_status(Mock(layout=layout, **others))

    rows = [[cell.strip() for cell in line.split("│")[1:4]] for line in capsys.readouterr().out.splitlines()]
    assert [f"{provider}_controller", "down", ""] in rows
    assert [f"{provider}-emulator", "down", "http://emulator"] in rows
    assert rows.count(["webhook", "down", ""]) == 1
