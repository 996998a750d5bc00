"""`make live PROVIDER=bridge` tells users what their provider needs, and leaves nothing behind."""

from pathlib import Path

import pytest
import yaml

from e2e.emulators.bridge.app import serving
from e2e.interop.bridge_adapter import zone
from e2e.live.__main__ import _live, _options
from e2e.live.providers import bridge
from e2e.live.target import SetupError
from libdnsapi.testing.items import DOMAIN
from tests.bridge_controller.builders import provider_with_zone


def arguments(folder: Path, url: str, **spec: object) -> list[str]:
    file = folder / "identity.yaml"
    file.write_text(yaml.safe_dump({"kind": "BridgeIdentity", "spec": {"instance": "home", "zones": [zone()], **spec}}))
    return ["bridge", f"--zone={DOMAIN}", f"--identity={file}", f"--url={url}", "--only=probe"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("switches", "spec", "status", "words"),
    [
        ({}, {}, 0, "written: A, AAAA, CNAME, TXT, MX, NS, SRV"),
        ({"txt": "QuotedWrites"}, {}, 1, "set spec.txt to QuotedWrites"),
        ({"txt": "QuotedWrites"}, {"txt": "Bare"}, 1, "set spec.txt to QuotedWrites"),
        ({"txt": "QuotedWrites"}, {"txt": "QuotedWrites"}, 0, "4 of 4 checks ran: 4 passed"),
        ({"txt": "Bare"}, {}, 1, "set spec.txt to Bare"),
        ({"txt": "Bare"}, {"txt": "Bare"}, 0, "lists TXT values as it gets them"),
        ({}, {"txt": "Bare"}, 1, "set spec.txt to Quoted"),
        ({"unlisted_types": {"AAAA"}}, {}, 1, "leave AAAA out of spec.types"),
        ({"unlisted_types": {"MX"}}, {}, 0, "accepts MX but does not list it"),
        ({"dropped_types": {"CNAME"}}, {}, 1, "leave CNAME out of spec.types"),
        ({"min_ttl": 120}, {}, 0, "TTL 1 is listed as 120, 60 is listed as 120\n"),
        ({"lists_ttl": False}, {}, 0, "300 is listed as none"),
        ({"cached_lists": 1}, {}, 1, "turn the provider's cache off"),
        ({"ignores_writes": True}, {}, 1, "ignores writes"),
    ],
    ids=str,
)
async def test_the_probes_say_what_a_provider_needs(  # noqa: PLR0913, PLR0917 — a row and three fixtures
    switches: dict[str, object],
    spec: dict[str, object],
    status: int,
    words: str,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setattr(bridge, "PAUSES", (0, 1e-9))
    world = provider_with_zone(**switches)
    before = dict(world.records)
    async with serving(world) as url:
        found = await _live(_options(arguments(tmp_path, url, **spec)))
    report = capsys.readouterr().out
    assert (found, words in report, DOMAIN in report, world.records) == (status, True, False, before), report


async def test_the_last_line_claims_nothing_about_records_that_are_not_listed(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    async with serving(provider_with_zone(unlisted_types={"MX"})) as url:
        await _live(_options(arguments(tmp_path, url)))
    assert "It may hide some" in capsys.readouterr().err.splitlines()[-1]


async def test_the_url_must_be_given_and_be_of_this_machine(tmp_path: Path) -> None:
    with pytest.raises(SystemExit, match="2"):
        _options(arguments(tmp_path, ""))
    with pytest.raises(SetupError, match="URL must be a loopback address"):
        await _live(_options(arguments(tmp_path, "no address")))
