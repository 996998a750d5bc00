"""How the commands show a Zone's signing, and a DS that follows its child Zone."""

import json
import shlex
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.export import backup
from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.takeovers import survey
from libdnsapi.api.names import DS_REMOVED_ANNOTATION
from libdnsapi.dns.shown_values import child_of
from tests.apiserver.manifests import ABSENT, changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.dnssec_zones import DS, LAB, MISMATCH, NO_DS, NS, RIGHT, WRONG, child, fixed
from tests.kubectl_dns.exported import LIVE
from tests.kubectl_dns.imported import imported
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim
from tests.kubectl_dns.name_server import serving


@pytest.mark.parametrize(
    ("state", "ds", "notices"), [("Ready", [RIGHT], []), ("Unsigned", [], []), ("Leaving", [], ["DNSSEC Leaving"])]
)
def test_zones_has_the_signing_and_a_notice_while_it_is_not_at_rest(
    monkeypatch: pytest.MonkeyPatch, state: str, ds: list[str], notices: list[str]
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, child(state, status__dnssec__waitsFor={"needsPerson": bool(notices)}))

    unwatched, found = json.loads(called("zones", "-A", "-ojson").out)["items"]

    assert unwatched["dnssec"] is None
    assert found["dnssec"] == {"state": state, "ds": ds, "message": f"It is {state}.", "needsPerson": bool(notices)}
    assert found["notices"] == notices


def waiting(cause: str) -> Document:
    programmed = LIVE[1] | {"status": "False", "reason": "ProviderChangeDeferred"}
    waits_for = {"cause": cause, "needsPerson": cause == "DSMismatch"}
    return changed(NO_DS, status__conditions=[LIVE[0], programmed], status__waitsFor=waits_for)


INSIDE = claim("www", "lab", status__fqdn=f"www.{LAB}")
BROKEN = child(status__warnings=MISMATCH)
STALLED = child("Failing", status__warnings=[{"reason": "SigningStalled", "message": "The key is disabled."}])
UNRESOLVED = changed(
    DS, status__ds=ABSENT, status__conditions=[LIVE[0] | {"status": "Unknown", "reason": "ZoneNotResolved"}]
)
EXPLAIN_DS, EXPLAIN_INSIDE = f"explain {LAB} --no-dns", f"explain www.{LAB} --no-dns"


@pytest.mark.parametrize(
    ("objects", "typed", "status", "said"),
    [
        ([DS], "records -owide", 0, f"ZONE dns/lab: {RIGHT}"),
        ([NO_DS], "records", 0, "ZONE dns/lab: no DS"),
        ([NO_DS], "records --points-to=192.0.2.1", 0, "0 record sets"),
        ([changed(fixed(WRONG), status__ds=[])], "records -owide", 0, WRONG),
        ([changed(DS, status__warnings=MISMATCH)], "records --problems", 0, "DSMismatch"),
        ([BROKEN, INSIDE], "records -A --problems", 0, "DSMismatch"),
        ([child(), INSIDE, NO_DS], "records -A --problems", 0, "No problems in any namespace."),
        ([child(), INSIDE], EXPLAIN_INSIDE, 0, "ok    dnssec    Ready."),
        ([BROKEN, INSIDE], EXPLAIN_INSIDE, 1, "Have the DS in the parent Zone corrected"),
        ([STALLED, INSIDE], EXPLAIN_INSIDE, 0, "warn  dnssec    SigningStalled: The key is disabled."),
        ([child(), DS], EXPLAIN_DS, 0, "whose signing is Ready"),
        ([child("Unsigned"), NO_DS], EXPLAIN_DS, 0, "DS needs no record now"),
        ([child(status__dnssec=ABSENT), UNRESOLVED], EXPLAIN_DS, 1, "Correct `spec.rdata.fromZone`"),
        ([waiting("ChildKeys")], EXPLAIN_DS, 1, "status.dnssec of the child Zone"),
        ([waiting("DSMismatch")], EXPLAIN_DS, 1, "or delete the DS"),
        ([waiting("CachedDelegation")], EXPLAIN_DS, 1, "left all caches"),
        ([DS], f"set rset/ds DS '{WRONG}'", 1, "To change spec.rdata.fromZone"),
        ([DS], "set rset/ds --ttl 77 --dry-run=client", 0, "new: ZONE dns/lab, TTL 77"),
        ([DS], "move ds --to team-b", 2, "spec.rdata.fromZone: a RecordSet in team-b"),
        ([NO_DS], "wait ds", 0, "no DS is published"),
        ([waiting("ChildKeys")], "wait ds --timeout=0s", 4, "Pending"),
        ([NS, DS], "export public -obind", 0, f"DS {RIGHT}"),
        ([NS, DS], "export public -ooctodns", 0, "today's DS values"),
        ([child()], "export lab -obind", 0, "no backup has its keys"),
    ],
)
def test_a_command_says_what_dnssec_means_for_it(
    monkeypatch: pytest.MonkeyPatch, objects: list[Document], typed: str, status: int, said: str
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, *objects)

    ended = called(*shlex.split(typed), *["--namespace=dns"] * ("-A" not in typed))

    assert " ".join(said.split()) in " ".join((ended.out + ended.err).split())
    assert ended.status == status


@pytest.mark.parametrize(
    ("stored", "values", "error", "status"),
    [
        (DS, [RIGHT], "", 0),
        (DS, [WRONG], "", 4),
        (NO_DS, [], "", 0),
        (NO_DS, [RIGHT], "", 4),
        (NO_DS, [], "SERVFAIL", 4),
    ],
)
def test_a_ds_is_resolvable_when_dns_has_what_the_child_offers(
    monkeypatch: pytest.MonkeyPatch, stored: Document, values: list[str], error: str, status: int
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, stored)
    with serving({(LAB, "DS"): values}, error) as server:
        assert (
            called("wait", "dns/ds", "-ndns", "--for=resolvable", "--timeout=0s", "--name-server", server).status
            == status
        )


@pytest.mark.parametrize(
    ("stored", "shape"), [(DS, "manifests"), (DS, "json"), (NO_DS, "json"), (NO_DS, "bind"), (NO_DS, "octodns")]
)
def test_a_ds_still_follows_after_export_and_import(tmp_path: Path, stored: Document, shape: str) -> None:
    text = backup.build_backup(Zone.read(PUBLIC), [RecordSet.read(NS), RecordSet.read(stored)], shape).text

    found = imported(tmp_path, text, "--domain=example.com", name="backup").specs["lab", "DS"]

    assert found.keys() == {"ttl", "rdata"}
    assert child_of(found | {"type": "DS"}, "dns") == ("dns", "lab")


def test_a_moved_ds_keeps_the_fields_of_a_later_release() -> None:
    later = changed(DS, spec__rdata={"fromZone": {"name": "lab", "later": 1}, "later": 2})

    moved = claims.make_movable_spec(RecordSet.read(later))

    assert moved["rdata"] == {"fromZone": {"namespace": "dns", "name": "lab", "later": 1}, "later": 2}


def test_a_moved_ds_follows_the_same_child() -> None:
    assert claims.make_movable_spec(RecordSet.read(DS)) == DS["spec"] | {
        "rdata": {"fromZone": {"namespace": "dns", "name": "lab"}}
    }


@pytest.mark.parametrize("dnssec", [{}, {"state": "Signed"}])
def test_a_backup_has_the_field_but_not_the_word_that_the_ds_is_removed(dnssec: Document) -> None:
    stored = child(spec__dnssec=dnssec, metadata__annotations={DS_REMOVED_ANNOTATION: "ds-1"})

    found = yaml.safe_load(backup.build_backup(Zone.read(stored), [], "manifests").text)

    assert (found["spec"]["dnssec"], found["metadata"].get("annotations")) == (dnssec, None)


def test_a_restore_does_not_wait_for_a_child_to_settle(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, PUBLIC, waiting("ChildKeys"))

    assert not survey.await_survey(cluster, "", 0, lambda _: False).uncompared
