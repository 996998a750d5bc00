"""Teams go on applying while `kubectl dns restore` asks whether to finish the restore of a backup."""

import sys
from collections.abc import Callable

import click
import pytest

from kubectl_dns.client.cluster import Document
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import NEW, OLD, OVERWRITES, ZONE, record_set, stranger

HAND_MADE = "203.0.113.9"
MEANWHILE = {
    "a creation": (record_set("team-a", "new", "A", NEW), (), "new.example.com"),
    "an Ingress": (ingress("team-a", "new", NEW), (), "new.example.com"),
    "a creation with --adopt-matching": (record_set("team-a", "new", "A", NEW), ("--adopt-matching",), "new.example"),
    "a conflict with a stranger": (record_set("team-a", "vpn", "A", NEW), (), "vpn.example.com"),
    "a conflict with a team": (record_set("team-b", "www", "A", HAND_MADE), (), "team-b/www-a"),
    "an overwrite": (record_set(ZONE.namespace, "vpn", "A", NEW, adoption=OVERWRITES), (), None),
    "an adoption by the option": (record_set("team-a", "vpn", "A", HAND_MADE), ("--adopt-matching",), None),
    "another value in a row": (record_set("team-a", "www", "A", HAND_MADE), (), None),
    "an edit of a live record": (record_set("team-a", "api", "A", NEW), (), None),
}


@pytest.mark.slow
@pytest.mark.parametrize(("applied", "options", "listed"), MEANWHILE.values(), ids=MEANWHILE)
def test_only_new_creations_and_conflicts_let_the_restore_finish(
    publish: Callable[..., Publishing],
    monkeypatch: pytest.MonkeyPatch,
    applied: Document,
    options: tuple[str, ...],
    listed: str | None,
) -> None:
    running = publish(stranger("vpn", "A", HAND_MADE))
    running.writable = ["zones", "zoneunits"]
    running.start_sources()
    running.apply(*(record_set("team-a", name, "A", OLD) for name in ("www", "api")))
    assert called("restore", "--in-cluster").status == 0
    running.run()
    running.put(record_set("team-a", "www", "A", NEW))

    def answer(question: str, **_: object) -> bool:
        agrees = question.startswith("Finish")
        if agrees:
            running.put(applied)
        return agrees

    monkeypatch.setattr(click, "confirm", answer)
    monkeypatch.setattr(sys.stdin, "isatty", lambda: True)
    ended = called("restore", *options)
    running.run()

    assert running.answers("vpn") == {"A": (HAND_MADE,)}
    assert running.answers("www") == {"A": (OLD if listed is None else NEW,)}, ended
    assert (listed or "it changed meanwhile") in ended.out + ended.err, ended
