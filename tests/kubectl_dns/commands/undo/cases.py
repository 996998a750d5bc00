"""Histories and objects, each with the manifests and notes that `undo` gives for them."""

import json
from dataclasses import dataclass, field

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.undo.manifests import ADOPTION, LAST_APPLIED
from kubectl_dns.commands.undo.notes import Remark, Step
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.source_metadata.names import ORPHANED_LABEL, PIPELINE_ANNOTATION
from tests.apiserver.manifests import changed
from tests.kubectl_dns.dnssec_zones import RIGHT
from tests.kubectl_dns.exported import LIVE
from tests.kubectl_dns.histories import (
    OLD_ZONE,
    a,
    at,
    live,
    ref,
    write,
)
from tests.kubectl_dns.protected import RESERVED

WINDOW = f"--zone dns/public --since {at(10)}"
DELETIONS = f"{WINDOW} --deleted-from team-a"
CNAME = {"ttl": 300, "cname": {"target": "example.net"}}
ALIAS = {"options": {"alias": {"dnsName": "lb.example.net.", "hostedZoneID": "Z1", "evaluateTargetHealth": True}}}
PROXIED = {"a": a(1)["a"], "options": {"proxied": True}}
SERVERS, OTHER_SERVERS = ({"ttl": 300, "ns": {"nameServers": [f"ns{n}.example.net"]}} for n in (1, 2))
CHILD = {"namespace": "team-a", "name": "child"}
FOLLOWS = {"ttl": 300, "ns": {"fromZone": CHILD}}
FIXED_DS, FOLLOWING_DS = ({"ttl": 300, "rdata": body} for body in ({"values": [RIGHT]}, {"fromZone": CHILD}))
HOLDING = changed(OLD_ZONE, status__heldDeletions={"count": 60, "token": "t"})
LEAVING = live(a(1), metadata__deletionTimestamp=at(11))
SECOND = ref(generation=2)
EDIT, DELETION = write(11, a(1), a(2)), write(11, a(1), None)
TO_CNAME = [DELETION, write(11, None, CNAME, type="CNAME", recordSet=ref("alias"))]
CONFLICT = [LIVE[0], LIVE[1] | {"status": "False", "reason": "ProviderConflict"}]
LOST = [LIVE[0] | {"status": "False", "reason": "RecordSetConflict", "message": "It belongs to team-a/www."}]
SPLIT = {"ttl": 300, "txt": {"values": ["a=1b=2"]}}
TEXT = {"ttl": 300, "txt": {"values": ["new"]}}
CREATION = write(1, None, a(1))
BY_FLUX = [{"manager": "flux", "operation": "Apply", "fieldsV1": {"f:spec": {}}}]
OF_SOURCE = {PIPELINE_ANNOTATION: "ClusterDNSProvider/p"}


@dataclass
class Case:
    """`contents` are those of the manifests, by object name in team-a. `notes` omits UNDOES, RESTORED and PLANNED."""

    writes: list[Document]
    objects: list[Document]
    contents: dict[str, Document]
    notes: set[Remark | Step] = field(default_factory=set)
    typed: str = "www.example.com"
    zone: Document | None = field(default_factory=lambda: OLD_ZONE)


def edited(minute: int, content: Document, generation: int = 2, *, waits_since: int = 0) -> Document:
    waits = {"status": "False", "reason": "ProviderChangeDeferred", "lastTransitionTime": at(waits_since)}
    return live(
        content,
        metadata__generation=generation,
        metadata__managedFields=[{"time": at(minute), "fieldsV1": {"f:spec": {}}}],
        status__conditions=[LIVE[0], LIVE[1] | waits] if waits_since else LIVE,
    )


def weighed(minute: int, name: str, old: int, new: int) -> Document:
    return write(minute, a(1, weight=old), a(1, weight=new), setIdentifier=name, recordSet=ref(name))


SHIFTED = [live(a(1, weight=weight), name, spec__setIdentifier=name) for name, weight in (("blue", 0), ("green", 9))]
UNSHIFTED = {"blue": a(1, weight=9), "green": a(1, weight=0)}
PROTECTED = changed(OLD_ZONE, spec__protection={})


def paused(minute: int) -> Document:
    annotations = {"dns.appthrust.io/paused": "true"}
    return changed(OLD_ZONE, metadata__annotations=annotations, status__paused={"since": at(minute)})


CASES = {
    "a second shift, to a third member": Case(
        [weighed(1, "red", 9, 0), weighed(1, "blue", 0, 9), weighed(11, "blue", 9, 0), weighed(11, "green", 0, 9)],
        SHIFTED,
        UNSHIFTED,
    ),
    "an edit by kubectl's server-side apply": Case(
        [EDIT], [live(a(2), metadata__managedFields=[BY_FLUX[0] | {"manager": "kubectl"}])], {"www": a(1)}
    ),
    "a change of type in a protected Zone": Case(
        TO_CNAME, [live(CNAME, "alias", "CNAME")], {"www": a(1)}, {Step.DELETE}, zone=PROTECTED
    ),
    "a record that keep has reserved": Case([CREATION], [RESERVED], {}, {Remark.UNMANAGED}, WINDOW, PROTECTED),
    "a retained record that was replaced before the window": Case(
        [CREATION, TO_CNAME[1] | {"time": at(2)}], [live(CNAME, "alias", "CNAME")], {}, {Remark.UNMANAGED}, WINDOW
    ),
    "an edit back in the window": Case([CREATION], [edited(11, a(1), 3)], {}, {Step.WITHDRAWN}, WINDOW),
    "an edit back before the window": Case([CREATION], [edited(9, a(1), 3)], {}, typed=WINDOW),
    "an edit back in a later pause": Case([CREATION], [edited(12, a(1), 3)], {}, typed=WINDOW, zone=paused(11)),
    "a RecordSet that was deleted and created again in the same pause": Case(
        [],
        [
            live(
                a(1),
                metadata__creationTimestamp=at(12),
                status__conditions=[one | {"lastTransitionTime": at(12)} for one in LIVE],
            )
        ],
        {},
        {Remark.IN_PAUSE, Step.WITHDRAWN},
        WINDOW,
        paused(9),
    ),
    "a shift in two batches, by object name": Case(
        [weighed(11, "blue", 9, 0), weighed(12, "green", 0, 9)], SHIFTED, UNSHIFTED, typed="rset/blue"
    ),
    "the end of a long time with only standbys": Case(
        [weighed(1, "blue", 9, 0), weighed(30, "green", 0, 9)], SHIFTED, {"green": a(1, weight=0)}, {Step.CARE}
    ),
    "an edit a minute after that of another type": Case(
        [write(10, SPLIT, TEXT, type="TXT", recordSet=ref("t")), EDIT],
        [live(a(2)), live(TEXT, "t", "TXT")],
        {"www": a(1)},
    ),
    "an edit that waits": Case([CREATION], [edited(11, a(2), waits_since=11)], {"www": a(1)}, typed=WINDOW),
    "an edit that waited before the window": Case([CREATION], [edited(9, a(2), waits_since=9)], {}, typed=WINDOW),
    "edits that wait before and in the window": Case(
        [CREATION], [edited(11, a(3), 3, waits_since=9)], {"www": a(1)}, {Step.UNCERTAIN}, WINDOW
    ),
    "an edit that waits, without any history": Case(
        [], [edited(11, a(2), waits_since=11)], {}, {Step.UNCERTAIN}, WINDOW
    ),
    "an earlier edit that was written in the window": Case(
        [CREATION, write(11, a(1), a(2), recordSet=SECOND)], [edited(9, a(2))], {}, {Remark.EARLIER}, WINDOW
    ),
    "an earlier deletion that was written in the window": Case(
        [write(11, a(1), None, recordSet=ref(deletedAt=at(6)))], [], {}, {Remark.EARLIER}, WINDOW
    ),
    "repairs in the window": Case(
        [write(11, None, a(1), cause="Restored"), write(12, a(9), a(1), cause="Restored")],
        [live(a(1))],
        {},
        {Remark.EARLIER},
        WINDOW,
    ),
    "an edit that overwrote drift": Case(
        [CREATION, write(11, a(9), a(2), recordSet=SECOND)], [live(a(2))], {"www": a(1)}
    ),
    "an edit that overwrote drift, without an earlier write": Case(
        [write(11, a(9), a(2), drifted=True)], [live(a(2))], {}, {Step.UNCERTAIN}
    ),
    "an adoption of several strings": Case(
        [write(11, SPLIT | {"text": '"a=1" "b=2"'}, TEXT, type="TXT", cause="Adopted")],
        [live(TEXT, "www", "TXT")],
        {"www": SPLIT},
        {Remark.ADOPTED, Step.JOINED},
    ),
    "an edit": Case([write(1, None, a(1)), EDIT], [live(a(2))], {"www": a(1)}),
    "only the last of several edits": Case([EDIT, write(12, a(2), a(3))], [live(a(3))], {"www": a(2)}),
    "all edits in the window": Case(
        [write(9, a(0), a(1)), EDIT, write(12, a(2), a(3))], [live(a(3))], {"www": a(1)}, typed=WINDOW
    ),
    "edits that cancel out": Case([EDIT, write(12, a(2), a(1))], [live(a(1))], {}, typed=WINDOW),
    "an edit that was undone a moment ago": Case([EDIT], [live(a(1))], {}, typed=WINDOW),
    "an edit that the history does not have yet": Case([EDIT], [live(a(3), metadata__generation=2)], {"www": a(2)}),
    "a later generation with the same content": Case([EDIT], [live(a(2), metadata__generation=2)], {"www": a(1)}),
    "an edit of a RecordSet that has moved": Case([EDIT], [live(a(2), "moved")], {"moved": a(1)}),
    "a creation": Case([write(11, None, a(1))], [live(a(1))], {}, {Step.DELETE}),
    "a creation that retains": Case(
        [write(11, None, a(1))],
        [live(a(1), metadata__annotations={DELETION_POLICY_ANNOTATION: "Retain"})],
        {},
        {Step.DELETE, Step.RETAINED},
    ),
    "a creation that was retained": Case([write(11, None, a(1))], [], {}, {Step.STRAY}, WINDOW),
    "a creation and its deletion": Case([write(10, None, a(1)), DELETION], [], {}, typed=WINDOW),
    "a deletion": Case([DELETION], [], {"www": a(1)}),
    "a deletion by object name": Case([DELETION], [], {"www": a(1)}, typed="team-a/www"),
    "a deletion without a clear answer": Case(
        [write(11, a(1), None, unconfirmed=True)], [], {"www": a(1) | {"adoption": ADOPTION}}, {Step.CARE}
    ),
    "a deletion with the Zone": Case([DELETION], [], {"www": a(1)}, {Step.NO_ZONE}, WINDOW, None),
    "a deletion in a Zone that has another domain now": Case(
        [DELETION], [], {}, {Step.OTHER_PROVIDER}, WINDOW, changed(OLD_ZONE, spec__domainName="example.org")
    ),
    "a deletion after which another team took the name": Case(
        [DELETION, write(12, None, a(2), recordSet=ref(namespace="team-b"))],
        [live(a(2), metadata__namespace="team-b")],
        {"www": a(1)},
        {Step.DELETE},
        WINDOW,
    ),
    "a held deletion": Case([write(1, None, a(1))], [LEAVING], {}, {Step.HELD, Step.KEEP}, zone=HOLDING),
    "a held deletion of an adopted record": Case([], [LEAVING], {}, {Step.HELD, Step.KEEP}, DELETIONS, HOLDING),
    "a deletion that waits for a successor": Case(
        [],
        [LEAVING, live(CNAME, "alias", "CNAME", status__conditions=[])],
        {"www-a": a(1)},
        {Remark.RENAMED, Step.SUCCESSOR},
        WINDOW,
    ),
    "a retained record": Case([EDIT], [], {"www": a(2) | {"adoption": ADOPTION}}, {Remark.ADOPTS, Step.CARE}),
    "a record that was retained at an unknown time": Case([write(1, None, a(1))], [], {}, {Step.VANISHED}, WINDOW),
    "an edit of a record that was then retained": Case(
        [EDIT], [], {"www": a(1) | {"adoption": ADOPTION}}, {Step.OVERWRITE, Step.CARE}, WINDOW
    ),
    "a change of type": Case(TO_CNAME, [live(CNAME, "alias", "CNAME")], {"www": a(1)}, {Step.DELETE}),
    "a change of type by object name": Case(
        TO_CNAME, [live(CNAME, "alias", "CNAME")], {"www": a(1)}, {Step.DELETE}, "rset/alias"
    ),
    "a change of type under one object name": Case(
        [DELETION, write(12, None, CNAME, type="CNAME")],
        [live(CNAME, "www", "CNAME")],
        {"www-a": a(1)},
        {Remark.RENAMED, Step.DELETE},
        WINDOW,
    ),
    "only the deletion of a namespace": Case(
        [write(10, a(0), a(1)), DELETION, write(11, a(1), None, name="b.example.com", recordSet=ref("b", 1, "team-b"))],
        [],
        {"www": a(1)},
        typed=DELETIONS,
    ),
    "a namespace's deletion, not the change of type before it": Case(
        [*TO_CNAME, write(12, CNAME, None, type="CNAME", recordSet=ref("alias"))], [], {"alias": CNAME}, typed=DELETIONS
    ),
    "a namespace's kept record": Case(
        [write(1, None, a(1))], [], {"www": a(1) | {"adoption": ADOPTION}}, {Remark.ADOPTS, Step.CARE}, DELETIONS
    ),
    "a namespace's record in an earlier Zone of that name": Case(
        [write(1, None, a(1))],
        [],
        {},
        {Remark.UNMANAGED},
        DELETIONS,
        changed(OLD_ZONE, metadata__creationTimestamp=at(2)),
    ),
    "a namespace's kept record that is adopted again": Case([write(1, None, a(1))], [live(a(1))], {}, typed=DELETIONS),
    "a namespace's kept record that another type replaced": Case(
        [write(1, None, a(1)), TO_CNAME[1]], [live(CNAME, "alias", "CNAME")], {}, {Remark.UNMANAGED}, DELETIONS
    ),
    "a record that another namespace took over and kept": Case(
        [write(1, None, a(1)), write(2, a(1), a(2), recordSet=ref(namespace="team-b"))], [], {}, typed=DELETIONS
    ),
    "a creation long before a conflict": Case(
        [write(1, None, a(1))], [live(a(1), status__conditions=CONFLICT)], {}, {Remark.NOT_LIVE, Step.DELETE}
    ),
    "an undo": Case([EDIT, write(12, a(2), a(1))], [live(a(1))], {"www": a(2)}, {Remark.REPEATED}),
    "an undo that the history does not have yet": Case(
        [EDIT], [live(a(1), metadata__generation=2)], {"www": a(2)}, {Remark.REPEATED}
    ),
    "an edit by Flux": Case([EDIT], [live(a(2), metadata__managedFields=BY_FLUX)], {"www": a(1)}, {Remark.MANAGED}),
    "a change of type that is half undone": Case(
        [DELETION, write(12, None, CNAME, type="CNAME")],
        [live(CNAME, "www", "CNAME"), live(a(1), "www-a", status__conditions=LOST)],
        {},
        {Remark.WAITING, Step.DELETE},
        WINDOW,
    ),
    "an emergency fix": Case([write(11, a(9), a(1), cause="Restored")], [live(a(1))], {"www": a(9)}, {Remark.DRIFT}),
    "an emergency deletion": Case(
        [write(11, None, a(1), cause="Restored")], [live(a(1))], {}, {Remark.DRIFT_DELETION, Step.DELETE}
    ),
    "a fix that no RecordSet can say": Case(
        [write(11, a(9) | {"text": "two TTLs"}, a(1), cause="Restored")], [live(a(1))], {}, {Step.INEXACT}
    ),
    "an adoption": Case([write(11, a(9), a(1), cause="Adopted")], [live(a(1))], {"www": a(9)}, {Remark.ADOPTED}),
    "a marker": Case([write(11, a(1), None, cause="MarkerRemoved", recordSet=None)], [], {}, {Step.MARKER}, WINDOW),
    "an edit by a source": Case([EDIT], [live(a(2), metadata__annotations=OF_SOURCE)], {}, {Step.SOURCE}),
    "a deletion by a source": Case([write(11, a(1), None, recordSet=ref(source="p"))], [], {}, {Step.SOURCE}),
    "an edit of what a deleted pipeline left": Case(
        [EDIT], [live(a(2), metadata__annotations=OF_SOURCE, metadata__labels={ORPHANED_LABEL: "true"})], {"www": a(1)}
    ),
    "an alias that kubectl apply replaced": Case(
        [write(11, ALIAS, a(1))],
        [live(a(1), metadata__annotations={LAST_APPLIED: json.dumps({"spec": a(1)})})],
        {"www": ALIAS},
    ),
    "a proxy that kubectl patch added": Case(
        [write(11, a(1), PROXIED)], [live(PROXIED)], {"www": a(1) | {"options": None}}, {Remark.NULLS}
    ),
    "a proxy that server-side apply added": Case(
        [write(11, a(1), PROXIED)],
        [live(PROXIED, metadata__managedFields=[{"operation": "Apply", "fieldsV1": {"f:spec": {}}}])],
        {"www": a(1)},
        {Remark.MANAGED, Step.PATCH},
    ),
    "options of another version": Case(
        [write(11, PROXIED, a(1))], [live(a(1), spec__provider__version="v2")], {}, {Step.OTHER_PROVIDER}
    ),
    "one member of a group": Case(
        [write(11, a(1, weight=9), a(1, weight=0), setIdentifier="blue", recordSet=ref("blue"))],
        [live(a(1, weight=0), name, spec__setIdentifier=name) for name in ("blue", "green")],
        {"blue": a(1, weight=9)},
    ),
    "a deleted delegation to a child Zone": Case(
        [write(11, SERVERS, None, type="NS", childZone=CHILD)], [], {"www": FOLLOWS}, {Remark.FROM_ZONE}
    ),
    "a deleted delegation that may not name its child": Case(
        [write(11, SERVERS, None, type="NS", childZone=CHILD | {"namespace": "team-b"})],
        [],
        {"www": SERVERS},
        {Remark.NAME_SERVERS},
    ),
    "a delegation that went with its child": Case(
        [write(11, SERVERS, None, type="NS")], [live(FOLLOWS, "www", "NS")], {}, {Step.CHILD}
    ),
    "a child with new name servers": Case(
        [write(1, None, SERVERS, type="NS"), write(11, SERVERS, OTHER_SERVERS, type="NS")],
        [live(FOLLOWS, "www", "NS")],
        {},
        {Step.CHILD},
    ),
    "a deleted DS": Case([write(11, FIXED_DS, None, type="DS")], [], {"www": FIXED_DS}, {Remark.FIXED_DS}),
    "a deleted DS of a child Zone": Case(
        [write(11, FIXED_DS, None, type="DS", childZone=CHILD)], [], {"www": FOLLOWING_DS}, {Remark.FROM_ZONE}
    ),
    "a DS that its child withdrew": Case(
        [write(11, FIXED_DS, None, type="DS")], [live(FOLLOWING_DS, "www", "DS")], {}, {Step.SIGNING}
    ),
    "a DS whose child became Ready": Case(
        [write(11, None, FIXED_DS, type="DS")], [live(FOLLOWING_DS, "www", "DS")], {}, {Step.SIGNING}
    ),
    "an edit to fromZone": Case(
        [write(1, None, SERVERS, type="NS"), write(11, SERVERS, OTHER_SERVERS, type="NS", recordSet=SECOND)],
        [live(FOLLOWS, "www", "NS")],
        {"www": {"ttl": 300, "ns": SERVERS["ns"] | {"fromZone": None}}},
        {Remark.NULLS, Remark.NAME_SERVERS},
    ),
    "an edit of name servers that replaced those of a child Zone": Case(
        [write(1, OTHER_SERVERS, SERVERS, type="NS", childZone=CHILD), write(11, SERVERS, OTHER_SERVERS, type="NS")],
        [live(OTHER_SERVERS, "www", "NS")],
        {"www": SERVERS},
        {Remark.NAME_SERVERS, Remark.REPEATED},
    ),
    "an edit away from fromZone": Case(
        [write(1, None, SERVERS, type="NS", childZone=CHILD), write(11, SERVERS, OTHER_SERVERS, type="NS")],
        [live(OTHER_SERVERS, "www", "NS")],
        {"www": {"ttl": 300, "ns": {"fromZone": CHILD, "nameServers": None}}},
        {Remark.NULLS, Remark.FROM_ZONE},
    ),
}
