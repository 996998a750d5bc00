"""Whatever needs a person is a problem, in `records`, `check`, `explain` and `reconcile`."""

import json
import re
from collections import Counter
from pathlib import Path

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.check import findings
from kubectl_dns.commands.reconcile import command as reconcile
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.installation.providers import InstalledProvider
from kubectl_dns.terminal import manual
from libdnsapi.api.names import (
    CONFIRM_DELETIONS_ANNOTATION,
    RECONCILE_REQUEST_ANNOTATION,
)
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.source_metadata.names import MARKER_QUERY_ANNOTATION
from libdnsapi.api.status.waits import WAITS, WaitCause
from tests.apiserver.manifests import changed
from tests.apiserver.program import condition
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.connection.rights import Right
from tests.kubectl_dns.memory_cluster import PUBLIC, SHARED_CLASS, MemoryCluster, claim
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.objects.claims import ACCEPTED, DELETED, HOLDING, JUST_AFTER, PAUSED, failing

ROOT = Path(__file__).parents[3]
CONFIRMED = changed(HOLDING, metadata__annotations={CONFIRM_DELETIONS_ANNOTATION: "abc"})
DEFERRED = {**condition("Programmed", "False", "ProviderChangeDeferred"), "observedGeneration": 2}
TYPO = claim("www", "pubic", status={"conditions": [condition("Accepted", "Unknown", "ZoneNotResolved")]})


@pytest.mark.parametrize(
    ("objects", "state", "problem"),
    [
        ((PUBLIC, claim("www")), "Live", None),
        ((PUBLIC, failing("ProviderChangePending")), "Pending", None),
        ((PUBLIC, DELETED), "Leaving", None),
        ((CONFIRMED, DELETED), "Leaving", None),
        ((HOLDING, DELETED), "Held", "ProviderChangeDeferred"),
        ((PAUSED, DELETED), "Held", "ProviderChangeDeferred"),
        ((changed(DELETED, status__conditions=[ACCEPTED, DEFERRED]),), "Held", "ProviderChangeDeferred"),
        ((PUBLIC, TYPO), "Pending", "ZoneNotResolved"),
        ((PUBLIC, failing("ProviderIdentityNotReady")), "Pending", "ProviderIdentityNotReady"),
        ((PUBLIC, failing("ProviderConflict")), "Conflict", "ProviderConflict"),
        (
            (PUBLIC, claim("www", status__warnings=[{"reason": "HiddenByDelegation", "message": "Why."}])),
            "Live",
            "HiddenByDelegation",
        ),
        (
            (PUBLIC, changed(failing("ProviderAccessDenied"), metadata__annotations={MARKER_QUERY_ANNOTATION: "true"})),
            "Failed",
            "ProviderAccessDenied",
        ),
    ],
)
def test_records_and_check_agree_on_what_needs_a_person(
    objects: tuple[Document, ...], state: str, problem: str | None, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = MemoryCluster(monkeypatch, *objects, now=lambda: JUST_AFTER)
    (item,) = json.loads(called("records", "-A", "--state", state.lower(), "-o", "json").out)["items"]
    rows = called("records", "-A", "--problems").out.splitlines()[1:]

    assert item["problem"] == problem
    assert [row.split()[-2:] for row in rows] == ([[state, problem]] if problem else [])
    assert next(findings.records(cluster, "a")).hint == (
        "kubectl dns records --problems --all-namespaces" if problem else ""
    )


@pytest.mark.parametrize(
    ("reason", "found", "result", "message"),
    [
        ("", HOLDING, "wait", "dns/public holds 57 deletions"),
        ("", PAUSED, "wait", "dns/public is paused"),
        ("", CONFIRMED, "ok", "1 of 1 are ready"),
        ("ProviderChangePending", PUBLIC, "wait", "1 of 1 are not ready: dns/public ProviderChangePending"),
        ("ProviderAccessDenied", PUBLIC, "fail", "1 of 1 are not ready: dns/public ProviderAccessDenied"),
    ],
)
def test_check_warns_of_holds_and_fails_without_access(
    reason: str, found: Document, result: str, message: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    found = changed(found, status__conditions=failing(reason)["status"]["conditions"]) if reason else found
    finding = findings.zones(MemoryCluster(monkeypatch, found))

    assert (finding.result, finding.message) == (result, message)


@pytest.mark.parametrize(
    ("objects", "served", "headline", "advice"),
    [
        ((PUBLIC, failing("ProviderIdentityNotReady")), "192.0.2.1", "answers, but changes are blocked", "identity"),
        ((failing("ProviderAccessDenied"),), "", "may still answer, but changes are blocked", "owner of the class"),
        ((PUBLIC, failing("ProviderIdentityNotReady")), "192.0.2.9", "is not live (Pending)", "identity"),
        ((PUBLIC, failing("ProviderChangePending")), "192.0.2.1", "is not live (Pending)", "nobody"),
        ((PUBLIC, claim("www")), "192.0.2.9", "is not live", "kubectl dns reconcile dns/public"),
        ((PAUSED, claim("www")), "192.0.2.9", "is not live", "kubectl dns resume dns/public"),
    ],
)
def test_explain_tells_a_wrong_answer_from_blocked_changes(
    objects: tuple[Document, ...], served: str, headline: str, advice: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    MemoryCluster(monkeypatch, *objects, now=lambda: JUST_AFTER)
    with serving({("www.example.com", "A"): [served]} if served else {}) as server:
        done = called("explain", "www.example.com", "-n", "a", f"--name-server={server}" if served else "--no-dns")

    assert (done.status, done.out.partition(". ")[0]) == (1, f"www.example.com A {headline}")
    assert advice in done.out.partition("Who can act")[2]


class Compared(MemoryCluster):
    """Handles a request to compare at once. An Event has reported drift of www before; `again` repeats it."""

    again = False

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document) -> None:
        about = {"kind": "RecordSet", "namespace": "team-a", "name": "www"}
        event = {"kind": "Event", "metadata": {"namespace": "team-a", "name": "drift"}, "involvedObject": about}
        super().__init__(monkeypatch, *objects, event | {"reason": "ExternalResourceDrifted"})
        self.settle = self._compare

    def _compare(self) -> None:
        stored = self.objects["zones", "dns", "public"]
        request = stored["metadata"].get("annotations", {}).get(RECONCILE_REQUEST_ANNOTATION)
        stored["status"]["handledReconcileRequest"] = request
        if self.again:
            self.objects["events", "team-a", "drift"]["series"] = {"count": 2}


@pytest.mark.parametrize(
    ("objects", "drifted", "result", "said"),
    [
        ((PUBLIC, claim("www")), False, "", "compared. No difference was reported.\n"),
        ((PUBLIC, claim("www")), True, "Changed at the provider. dnsapi writes it again.", "1 record set differed.\n"),
        ((PAUSED, claim("www")), True, "Changed at the provider. Not restored.", "paused, so nothing is corrected"),
        ((PAUSED, failing("ProviderChangeDeferred")), False, "Held: Why.", "paused, so nothing is corrected"),
        ((PUBLIC, failing("ProviderAccessDenied")), True, "Changed at the provider. Not restored: Why.", "differed"),
        ((PUBLIC, SHARED_CLASS, failing("ProviderConflict")), False, "Conflict: Why.", "is not overwritten"),
    ],
)
def test_reconcile_lists_what_differed_and_what_became_of_it(
    objects: tuple[Document, ...], drifted: bool, result: str, said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(reconcile, "SETTLE_SECONDS", 0)
    Compared(monkeypatch, *objects).again = drifted
    done = called("reconcile", "example.com", "-n", "dns")

    assert (done.status, done.out.partition("team-a/www")[2].strip()) == (0, result)
    assert said in done.err


def test_reconcile_says_what_it_cannot_know(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reconcile, "SETTLE_SECONDS", 0)
    Compared(monkeypatch, PAUSED, claim("www")).rights = [Right(but=["events"])]

    assert "You may not read all Events" in called("reconcile", "dns/public").err
    assert "nothing is corrected" in called("reconcile", "dns/public", "--no-wait").err


UNREAD_PREFIX = WAITS[WaitCause.COMPARISON].message.format("").rstrip()


@pytest.mark.parametrize(
    ("status", "reason", "prefix"), [("True", "Programmed", UNREAD_PREFIX), ("False", "ProviderIdentityNotReady", "")]
)
def test_reconcile_says_why_the_provider_cannot_be_read(
    status: str, reason: str, prefix: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    programmed = {**condition("Programmed", status, reason), "message": f"{prefix} No witness."}
    unread = changed(PUBLIC, status__conditions=[ACCEPTED, programmed])
    monkeypatch.setattr(reconcile, "PAUSE_SECONDS", 0)
    monkeypatch.setattr(reconcile.drift, "reported", lambda *_: (Counter(), True))
    MemoryCluster(monkeypatch, unread)
    done = called("reconcile", "dns/public", "--timeout", "0s")

    assert reconcile.verdict(Zone.read(PUBLIC), Zone.read(unread), "1") == 1
    assert (done.status, done.err.count("No witness.")) == (4, 2), done.err


def test_hints_name_sections_that_the_manual_has() -> None:
    sources = "".join(file.read_text() for file in (ROOT / "kubectl_dns").rglob("*.py"))
    paths = {manual.WEBHOOK_UNREACHABLE, manual.WEBHOOK_SELECTORS, manual.ZONE_MISSING, manual.ZONE_DELETED}
    paths.update(map(manual.locate_alert, re.findall(r'locate_alert\("(\w+)"\)', sources)))
    for row in BUILT_IN:
        alerts = ("Absent", "Unavailable" if row.has_instances else "Denied")
        paths.update(map(InstalledProvider(row.group, ()).page, alerts))
    sections = {
        f"{page}#{heading}"
        for page in ("alerts.md", "troubleshooting.md")
        for heading in re.findall(r"^#+ (.+)$", (ROOT / "docs" / page).read_text(), re.MULTILINE)
    }

    assert paths <= sections


def test_hints_name_pages_that_the_manual_has() -> None:
    sources = "".join(one.read_text() for one in (ROOT / "kubectl_dns").rglob("*.py"))
    pages = set(re.findall(r"""["'](?!docs/)([\w/-]+\.md)["'#]""", sources))
    navigation = (ROOT / "mkdocs.yml").read_text()

    assert [page for page in pages if not (ROOT / "docs" / page).exists() or ".md" in manual.page(page)] == []
    assert [page for page, title in manual.TITLES.items() if f"- {title}: {page}" not in navigation] == []
