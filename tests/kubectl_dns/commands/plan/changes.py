"""Planned changes, and the stored objects that they meet."""

from typing import Any

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.plans import owners
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.draft import PlanDraft, index_changes
from kubectl_dns.shared.plans.manifests import ManifestKey, Manifests
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.providers import ProviderContracts
from kubectl_dns.shared.plans.replies import add_preview
from libdnsapi.api.advice.admission_warnings import PredictedRefusal
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.api.reasons import Reason
from tests.apiserver.manifests import RECORD_SET, changed
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.rights import Right
from tests.kubectl_dns.connection.stores import DictionaryStore

ZONE_KEY = ObjectKey("team-a", "example-com")
DOMAINS = {ZONE_KEY: "example.com"}
HOLDER = changed(RECORD_SET, metadata__finalizers=[RECORDSET_FINALIZER])


def change(action: PlannedAction, name: str = "www", namespace: str = "team-a", /, **spec: object) -> PlannedChange:
    content: Document = {**RECORD_SET["spec"], "zoneRef": {"namespace": "team-a", "name": "example-com"}, **spec}
    specs = {"before": content if action is PlannedAction.DELETE else None, "after": content}
    specs |= {"after": None, "stored": RecordSet.read(HOLDER)} if action is PlannedAction.DELETE else {}
    return PlannedChange(action, ManifestKey("RecordSet", namespace, name), **specs)


def taken(one: PlannedChange, owner: str = "team-a/www") -> PlannedChange:
    """Return a change whose name has an owner, as the webhook says."""
    conflict = PredictedRefusal(Reason.RECORD_SET_CONFLICT, owner, f"it belongs to RecordSet {owner}")
    return add_preview(one, [conflict.to_warning()], webhook=True)


def together(found: list[PlannedChange], cluster: Any = None) -> list[PlannedChange]:  # noqa: ANN401 — a fake
    context = PlanContext(Manifests(), Manifests(), cluster)
    providers = ProviderContracts()
    draft = PlanDraft(index_changes(found), context, providers, PairRules(providers), {})
    owners.refuse_conflicts(draft)
    return draft.list_changes()


class Stored(Connection):
    """A cluster in which only RecordSets may be listed. With `only`, those of no other namespace."""

    def __init__(self, *record_sets: Document, only: str = "") -> None:
        super().__init__(DictionaryStore(*record_sets), rights=[Right(only, ["recordsets"], ["list"])], writable=())
