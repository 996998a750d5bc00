"""Keeps `set --add` from asking for fewer values than an unmanaged record has.

A RecordSet owns all values of its name and type, so its takeover would delete those that it lacks.
"""

import time
from collections.abc import Sequence
from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster, collection
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.objects import claims, inventory, reading
from kubectl_dns.objects.inventory import Unmanaged
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.edits import combination, progress, submission, values
from kubectl_dns.shared.edits.results import WriteOptions
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import CommandError, ExitCode, RequestError
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.states import State, summarise
from libdnsapi.api.status.waits import UNMANAGED_CAUSES, WaitCause
from libdnsapi.dns import rdata
from libdnsapi.dns.exclusions import dns_excludes

_KEPT_OUT = {Reason.PROVIDER_CONFLICT, Reason.EXTERNAL_RESOURCE_MISMATCH}


@dataclass(frozen=True, slots=True)
class Addition:
    """What --add asks of a new RecordSet."""

    has_edit: progress.EditTest
    sets_ttl: bool
    """True if the user has given a TTL."""


def begin_with_unmanaged(
    cluster: Cluster, claim: RecordSet, name: str, addition: Addition, options: WriteOptions
) -> RecordSet | None:
    """Return a new RecordSet with the content of the unmanaged record before its own values.

    None if the user sees no such record. Raises CommandError if the values cannot be combined.
    """
    found = _list_unmanaged(cluster, claim, name)
    if not found:
        return None
    existing = found[0]
    has = f"the provider has the unmanaged record {name} {claim.spec.type} ({existing.record.shown})"
    if not _is_plain(existing):
        message = f"{has}, and --add cannot keep it as it is"
        raise CommandError(message, _advise_importing(claim), submission.NOTHING, code=ExitCode.NO)

    spec = claims.spec_document(claim)
    try:
        combined = combination.add(existing.spec, values.list_stored(spec))
    except combination.OnlyOneError as error:
        message = f"{has}, and {error}"
        raise CommandError(message, _advise_importing(claim), submission.NOTHING, code=ExitCode.NO) from error
    spec = spec | {claim.spec.type.body: rdata.TYPES[claim.spec.type].body(combined.values)}

    existing_options = dict(existing.spec.get("options") or {})
    if addition.sets_ttl:
        existing_options.pop("ttl", None)
    elif "ttl" in existing_options:
        del spec["ttl"]
    elif existing.record.ttl:
        spec["ttl"] = existing.record.ttl
    if existing_options:
        spec["options"] = existing_options

    options.consent.warn([f"{has}. The new RecordSet keeps these values, and needs a takeover.", *combined.notes])
    return RecordSet.read(claim.document | {"spec": spec})


def find_takeover_step(cluster: Cluster, created: RecordSet, name: str, options: WriteOptions) -> str:
    """Return the one next step for a RecordSet from `begin_with_unmanaged`, or "" if that record is not its obstacle.

    The usual advice for a conflict offers an adoption. That would fail, because the RecordSet has a further value.
    """
    summary = summarise(_await_comparison(cluster, created, options.patience).document)
    if summary.reason not in _KEPT_OUT:
        return ""
    if summary.waits_for:
        return summary.message  # the command alone is not enough, as in a shared zone
    command = spell_dns("take-over", name, namespace=created.zone_key.namespace)
    return f"The Zone's owner must confirm the takeover: {command}"


def withdraw_on_conflict(cluster: Cluster, created: RecordSet, name: str, options: WriteOptions) -> None:
    """Delete a new RecordSet and raise CommandError if it meets a record that the user could not see.

    A team learns of such a record only from its RecordSet's status.
    """
    stored = _await_comparison(cluster, created, options.patience)
    is_untouched = stored.metadata.uid == created.metadata.uid and stored.spec == created.spec
    if not (is_untouched and _may_meet_own_type(cluster, stored, name)):
        return

    message = f"the provider has an unmanaged record at {name}, and --add cannot see its values"
    path = f"{collection('recordsets', stored.metadata.namespace)}/{stored.metadata.name}"
    try:
        cluster.request("DELETE", path, {"preconditions": {"uid": stored.metadata.uid}})
    except RequestError as error:
        removal = f"A takeover would delete them, so remove the new RecordSet: {progress.spell_deletion(stored)}"
        raise CommandError(message, removal, _advise_importing(stored), code=ExitCode.NO) from error
    outcome = "The new RecordSet was deleted again, and the record is unchanged."
    raise CommandError(message, _advise_importing(stored), outcome, code=ExitCode.NO)


def check_keeps_unmanaged(cluster: Cluster, claim: RecordSet, name: str) -> None:
    """Raise CommandError if a stored RecordSet waits for an unmanaged record, and may lack some of its values."""
    if not _may_meet_own_type(cluster, claim, name):
        return
    found = _list_unmanaged(cluster, claim, name)
    if found and _is_plain(found[0]) and _has_all_values(claim, found[0]):
        return
    message = (
        f"RecordSet {claim.key} waits for an unmanaged record at {name}, "
        "and --add may not keep the values of that record"
    )
    step = f"Delete the RecordSet first: {progress.spell_deletion(claim)}"
    raise CommandError(message, step, _advise_importing(claim), "Nothing was changed.", code=ExitCode.NO)


def _list_unmanaged(cluster: Cluster, claim: RecordSet, name: str) -> Sequence[Unmanaged]:
    """Return the unmanaged record sets of a RecordSet's name and type, as far as the user may see them."""
    return [item for item in _list_at_name(cluster, claim, name) if item.record.type == claim.spec.type]


def _list_at_name(cluster: Cluster, claim: RecordSet, name: str) -> Sequence[Unmanaged]:
    zone = reading.find_readable(cluster, Zone, claim.zone_key)
    return () if zone is None else inventory.read_stored_inventory(cluster, zone).read([name]).items


def _is_plain(existing: Unmanaged) -> bool:
    """Return True for a record that is no alias and no member of a group, and that a RecordSet can say exactly."""
    return bool(values.list_stored(existing.spec)) and not existing.text and not existing.record.set_identifier


def _has_all_values(claim: RecordSet, existing: Unmanaged) -> bool:
    spec = claims.spec_document(claim)
    try:
        return combination.add(spec, values.list_stored(existing.spec)).values == values.list_stored(spec)
    except combination.OnlyOneError:
        return False


def _may_meet_own_type(cluster: Cluster, claim: RecordSet, name: str) -> bool:
    """Return True if somebody else's record keeps a RecordSet out, unless that is known to have another type."""
    summary = summarise(claim.document)
    if summary.reason not in _KEPT_OUT or summary.waits_for in UNMANAGED_CAUSES:
        return False
    types = {item.record.type for item in _list_at_name(cluster, claim, name)}
    return claim.spec.type in types or not any(dns_excludes(found, claim.spec.type) for found in types)


def _await_comparison(cluster: Cluster, created: RecordSet, patience: float) -> RecordSet:
    """Return a new RecordSet once the provider's controller has looked at its name, or when time is up."""
    until = time.monotonic() + patience
    cluster = PatientCluster(cluster, until)
    stored = created
    pause = progress.FIRST_PAUSE_SECONDS
    while not _is_compared(stored) and time.monotonic() < until:
        time.sleep(pause)
        pause = min(2 * pause, progress.PAUSE_SECONDS)
        stored = reading.get_object(cluster, RecordSet, created.key)
    return stored


def _is_compared(claim: RecordSet) -> bool:
    summary = summarise(claim.document)
    return summary.state is not State.PENDING or summary.waits_for == WaitCause.PROPAGATION


def _advise_importing(claim: RecordSet) -> str:
    command = spell_dns("import", zone=str(claim.zone_key))
    return f"The Zone's owner can import the record, and then you can edit it: {command}"
