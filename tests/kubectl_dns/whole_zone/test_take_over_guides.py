"""The first examples of the guides for takeovers and restores show what the command prints."""

import io
import re
from collections.abc import Callable
from contextlib import redirect_stderr, redirect_stdout

import pytest

from e2e.pages import commands, manifests, section, words
from kubectl_dns.start.main import program
from tests.docs.pages import ROOT
from tests.kubectl_dns.whole_zone.publishing import Publishing
from tests.kubectl_dns.whole_zone.running import ZONE, stranger

HOW_TO = ROOT / "docs" / "how-to"


class Keyboard(io.StringIO):
    def isatty(self) -> bool:
        return True


def normalise(text: str) -> str:
    """Use the Zone of the test, and leave out codes, padding and the controllers' log."""
    text = re.sub(r"^\d{4}-\d\d-\d\d .*$", "", text, flags=re.MULTILINE)
    return " ".join(re.sub(r"\b[0-9a-f]{12}\b", "", text).replace("dns-platform/example.com", str(ZONE)).split())


@pytest.mark.parametrize(
    ("page", "heading"), [("take-over.md", "Confirm a takeover"), ("restore.md", "Restore without a ledger")]
)
def test_the_hand_made_host_is_taken_over(
    page: str, heading: str, publish: Callable[..., Publishing], monkeypatch: pytest.MonkeyPatch
) -> None:
    running = publish(stranger("www", "A", "203.0.113.9"))
    (www,) = manifests(HOW_TO / "take-over.md")
    www["spec"]["zoneRef"] = ZONE._asdict()
    running.apply(www)
    _, command = commands(HOW_TO / page, heading)
    shown = section((HOW_TO / page).read_text(), heading).partition(f"$ {command}\n")[2].partition("```")[0]
    monkeypatch.setattr("sys.stdin", Keyboard())
    monkeypatch.setattr("click.confirm", lambda question, **_: print(f"{question} [y/N]: y") or True)  # noqa: T201 — the terminal's echo

    with redirect_stdout(io.StringIO()) as both, redirect_stderr(both):
        status = program.main(words(command)[2:], standalone_mode=False)

    pattern = ".*".join(re.escape(part.strip()) for part in normalise(shown).split("..."))
    assert re.fullmatch(pattern, normalise(both.getvalue())), both.getvalue()
    assert (status, running.answers("www")) == (0, {"A": ("192.0.2.33",)})
