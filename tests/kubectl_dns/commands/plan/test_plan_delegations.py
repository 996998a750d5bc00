"""A plan warns of a DS without an NS, and of names that a delegation in the same files hides."""

from pathlib import Path

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import delegations
from kubectl_dns.shared.plans.changes import PlannedAction
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft
from kubectl_dns.shared.plans.manifests import Manifests
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, RECORDSET_FINALIZER
from libdnsapi.dns.rdata import TYPES
from tests.apiserver.manifests import ABSENT, RECORD_SET, changed
from tests.kubectl_dns.commands.plan.changes import DOMAINS, Stored, change
from tests.kubectl_dns.commands.plan.manifests import planned, rdata

DS = changed(rdata("DS", TYPES["DS"].example), metadata__name="ds", spec__name="lab")
NS = changed(
    RECORD_SET,
    metadata__name="ns",
    spec__name="lab",
    spec__type="NS",
    spec__a=ABSENT,
    spec__ns={"nameServers": ["ns.lab.example.com"]},
)
BELOW = changed(RECORD_SET, spec__name="www.lab")
ORPHANS, HIDDEN = delegations.ORPHANS.format("team-a/ds"), delegations.HIDDEN.format("team-a/ns", "lab")


@pytest.mark.parametrize(
    ("old", "new", "said"),
    [
        ([], [DS], [delegations.WAITS]),
        ([], [DS, NS], []),
        ([], [DS, changed(NS, spec__ttl=0)], [delegations.WAITS]),
        ([DS, NS], [DS], [ORPHANS]),
        ([DS, NS], [RECORD_SET], []),
        ([DS, NS], [DS, changed(NS, metadata__name="other")], []),
        ([DS, changed(NS, metadata__annotations={DELETION_POLICY_ANNOTATION: "Retain"})], [DS], []),
        ([NS], [NS, BELOW], [HIDDEN]),
        ([NS], [NS, changed(BELOW, spec__name="ns.lab")], []),
        ([NS], [BELOW], []),
    ],
)
def test_the_files_show_what_a_delegation_means(
    old: list[Document], new: list[Document], said: list[str], tmp_path: Path
) -> None:
    out = planned(tmp_path, new, old).out

    assert [one for one in (delegations.WAITS, ORPHANS, HIDDEN) if one in out] == said


@pytest.mark.parametrize(
    ("action", "type_", "stored", "said"),
    [
        (PlannedAction.CREATE, "DS", [], (delegations.WAITS,)),
        (PlannedAction.CREATE, "DS", [NS], ()),
        (PlannedAction.CREATE, "DS", [changed(NS, metadata__deletionTimestamp="2026")], (delegations.WAITS,)),
        (PlannedAction.DELETE, "NS", [NS, DS], (ORPHANS,)),
        (PlannedAction.DELETE, "NS", [NS], ()),
    ],
)
def test_record_sets_outside_of_the_files_count(
    action: PlannedAction, type_: str, stored: list[Document], said: tuple[str, ...]
) -> None:
    cluster = Stored(*(changed(one, metadata__finalizers=[RECORDSET_FINALIZER]) for one in stored))
    one = change(action, type_.lower(), name="lab", type=type_)
    draft = PlanDraft({one.key: one}, PlanContext(Manifests(), Manifests(), cluster), domains=DOMAINS)

    delegations.add_delegation_notes(draft)

    assert draft.by_key[one.key].notes == said
