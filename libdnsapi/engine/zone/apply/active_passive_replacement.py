"""Notes in the Provider that this cluster was replaced, and removes that note at an activation."""

import structlog

from libdnsapi.api.dns.provider import PROVIDERS, Provider
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.status.active_passive import Role
from libdnsapi.engine.zone.model.active_passive_replacement import list_cleared_annotations, name_own_annotation
from libdnsapi.engine.zone.model.active_passive_roles import StoredRole
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.runtime.errors import ForbiddenError, NotFoundError
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.runtime.store import Store

log = structlog.get_logger(__name__)


async def remember_replacement(
    kubernetes: Kubernetes, providers: Store[Provider], snapshot: ZoneSnapshot, role: StoredRole | None
) -> None:
    """Make the Provider's annotations follow the planned role. Raises KubernetesError.

    Call it before the role is stored, so that neither a crash nor the ledger's deletion loses the change.
    """
    if role is None:
        return
    key = ObjectKey("", snapshot.settings.provider_name)
    provider = providers.fitting(key)
    if provider is None:
        return
    changes = _list_changes(snapshot, role, provider)
    if not changes:
        return
    try:
        await kubernetes.merge_patch(PROVIDERS, key, {"metadata": {"annotations": changes}})
    except ForbiddenError, NotFoundError:
        # The role must be stored anyway. While the ledger exists, it stands in for the annotation.
        log.warning("cannot note in the Provider whether this cluster was replaced", provider=key.name)


def _list_changes(snapshot: ZoneSnapshot, role: StoredRole, provider: Provider) -> JsonObject:
    stored = provider.metadata.annotations
    if role.is_replaced:
        # Another Zone's activation may have removed it, while this Zone is still replaced.
        annotation = name_own_annotation(snapshot.unit)
        return {} if annotation in stored else {annotation: str(snapshot.zone_key)}

    old = snapshot.role
    if old is None or old.effective is Role.ACTIVE or role.effective is not Role.ACTIVE:
        return {}
    cleared = list_cleared_annotations(snapshot.unit)
    if old.is_replaced:
        return dict.fromkeys(cleared)  # the cache may not show this ledger's own annotation yet
    is_activated_by_person = old.activation_token in snapshot.confirmed_adoptions
    return {name: None for name in cleared if name in stored} if is_activated_by_person else {}
