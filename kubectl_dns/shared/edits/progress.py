"""Waits for the result of a RecordSet that was just written, and names the next step if it fails."""

import json
import time
from collections.abc import Callable

from kubectl_dns.client.cluster import FIELD_MANAGER, Cluster
from kubectl_dns.client.patience import PatientCluster
from kubectl_dns.objects import active_passive, claims, inventory, reading, sharing
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.shared.diagnosis.outlooks import Outlook, Surroundings, judge_published
from kubectl_dns.shared.edits.results import WriteOptions
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.conditions import ConditionType, find_condition
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status.states import State, summarise
from libdnsapi.api.status.waits import UNMANAGED_CAUSES
from libdnsapi.dns import shown_values
from libdnsapi.dns.exclusions import allows_beside_cname, dns_excludes

FIRST_PAUSE_SECONDS = 0.02
"""Core usually accepts a RecordSet at once. The pause doubles until it has its full length."""
PAUSE_SECONDS = 0.25
LONG_PAUSE_SECONDS = 1.0
"""The pause while a published record does not work yet. Each look at that lists all RecordSets."""
_FINAL = {State.REFUSED, State.CONFLICT, State.FAILED, State.LEAVING}
EditTest = Callable[[RecordSet], bool]
"""Returns True if a RecordSet that others have edited since still has the user's edit."""


def follow(  # noqa: PLR0913 — the last three are keywords
    cluster: Cluster,
    written: RecordSet,
    name: str,
    options: WriteOptions,
    *,
    is_new: bool,
    writer: str = "",
    has_edit: EditTest | None = None,
) -> tuple[RecordSet, Outlook | None]:
    """Return the RecordSet once this spec is accepted or works, or when time is up. Raises CommandError if it fails.

    It has an outlook if the provider has its record.
    `writer` is the pipeline that reverts edits of this RecordSet.
    """
    until = time.monotonic() + options.patience
    cluster = PatientCluster(cluster, until)
    stored = written
    pause = FIRST_PAUSE_SECONDS
    zone_paths = [] if options.wait else active_passive.list_zone_paths(written.metadata.namespace)
    with cluster.read_ahead(*zone_paths):  # for `_is_done`
        while True:
            if not (has_edit and has_edit(stored)):
                _check_same(stored, written, writer)
            if is_new:
                _check_domain(stored, name)
            _check_state(cluster, stored, name, is_new=is_new)
            outlook = _find_outlook(cluster, stored)
            if _is_done(cluster, stored, outlook, wait=options.wait) or time.monotonic() >= until:
                return stored, outlook
            time.sleep(pause if outlook is None else LONG_PAUSE_SECONDS)
            pause = min(2 * pause, PAUSE_SECONDS)
            stored = reading.get_object(cluster, RecordSet, written.key)


def _find_outlook(cluster: PatientCluster, stored: RecordSet) -> Outlook | None:
    if summarise(stored.document).state is not State.LIVE:
        return None
    return cluster.repeat(lambda: judge_published(stored, Surroundings(SourceReader(cluster, skips_failed_kinds=True))))


def _is_done(cluster: Cluster, stored: RecordSet, outlook: Outlook | None, *, wait: bool) -> bool:
    if outlook is not None:
        return not (wait and outlook.state is State.PENDING)
    if summarise(stored.document).state is State.PASSIVE:
        return True
    if wait or not _is_accepted(stored):
        return False
    # "Not live yet" would be wrong in a passive cluster, so there we wait for the state Passive.
    zones = active_passive.read_zones(cluster, stored.metadata.namespace)
    return not active_passive.explain_passive(zones.get(stored.zone_key))


def _is_accepted(stored: RecordSet) -> bool:
    """Return True if the current generation is accepted."""
    accepted = find_condition(stored.status.conditions, ConditionType.ACCEPTED)
    if accepted is None or not accepted.is_true:
        return False
    return (accepted.observed_generation or 0) >= stored.metadata.generation


def _check_same(stored: RecordSet, written: RecordSet, writer: str) -> None:
    """Fail if the values were edited again. "Live" would then be about somebody else's values."""
    spec = claims.spec_document(stored)
    body = written.spec.type.body
    if stored.spec.ttl == written.spec.ttl and spec.get(body) == claims.spec_document(written).get(body):
        return
    ttl = "unset" if stored.spec.ttl is None else stored.spec.ttl
    now = ", ".join([*shown_values.values(spec), f"TTL {ttl}"])
    what = f"RecordSet {stored.key}"
    message = f"{writer} has reverted the edit of {what}" if writer else f"somebody else has changed {what} since"
    raise CommandError(f"{message}. It now has {now}", code=ExitCode.NO)


def _check_domain(stored: RecordSet, name: str) -> None:
    actual = stored.status.fqdn
    if actual and actual != name:
        hints = f"{actual} is published until you remove the RecordSet.", _advise_removing(stored)
        raise CommandError(f"--domain is wrong: the Zone makes this name {actual}", *hints, code=ExitCode.NO)


def _check_state(cluster: Cluster, stored: RecordSet, name: str, *, is_new: bool) -> None:
    summary = summarise(stored.document)
    if summary.state not in _FINAL:
        return
    why = f"{summary.reason}: {summary.message}" if summary.reason else "it is being deleted"
    hints = []
    # A record of another type or name cannot be adopted, and the message has the step for it.
    is_other_record = summary.waits_for in UNMANAGED_CAUSES
    if summary.reason == Reason.PROVIDER_CONFLICT and stored.spec.adoption is None and not is_other_record:
        hints += _advise_on_existing_record(cluster, stored, name)
    hints.append(f"To see who can act: {explain_command(stored)}")
    if is_new:
        hints.append(_advise_removing(stored))
    raise CommandError(f"{name} is not live. {why}", *hints, code=ExitCode.NO)


def _advise_on_existing_record(cluster: Cluster, stored: RecordSet, name: str) -> list[str]:
    """Say what to do about a record that the provider already has. Offer no adoption that is known to fail."""
    namespace = stored.metadata.namespace
    is_team = stored.zone_key.namespace != namespace
    ask = f"Ask the owner of Zone {stored.zone_key} to free the name for you, or choose another name."

    zone = reading.find_readable(cluster, Zone, stored.zone_key)
    if zone is not None:
        if other_type := _find_excluding_type(cluster, zone, stored, name):
            step = ask if is_team else "Delete it at the provider, or choose another name."
            return [f"An adoption cannot replace the unmanaged {other_type} record. {step}"]
        if sharing.needs_permission(zone, namespace):
            return [f"Namespace {namespace} cannot adopt a record by itself. {ask}"]
    if not is_team:
        return _advise_adopting(stored)
    # Most teams can see neither the Zone's permission nor the record's type, so the step that always works is first.
    limit = "You can adopt the record yourself only if it has this type, and the Zone lets teams adopt."
    return [ask, limit, *_advise_adopting(stored)]


def _find_excluding_type(cluster: Cluster, zone: Zone, stored: RecordSet, name: str) -> str:
    """Return the other type of an unmanaged record that excludes a RecordSet, or "" if the user sees none."""
    wanted = stored.spec.type
    for unmanaged in inventory.read_inventory(cluster, zone).find_at(name):
        found = unmanaged.record.type
        may_share = allows_beside_cname(zone.spec.provider.name, wanted, found)
        if found != wanted and dns_excludes(found, wanted) and not may_share:
            return found
    return ""


def _advise_adopting(stored: RecordSet) -> list[str]:
    """Say how to adopt a record that the provider already has."""
    namespace, name = stored.key
    patch = json.dumps({"spec": {"adoption": {"enabled": True}}}, separators=(",", ":"))
    flags = ["--namespace", namespace, f"--field-manager={FIELD_MANAGER}", "--type=merge", "--patch", patch]
    return [
        "To adopt an existing record of this type, stop whatever else writes it, and run:",
        f"  {spell_kubectl('patch', 'recordset', name, *flags)}",
        "Only a record with the same values and TTL is adopted. If they differ, ask for the existing ones first:",
        "  " + spell_dns("set", f"rset/{name}", stored.spec.type, "VALUE...", ttl="TTL", namespace=namespace),
        "After that, you can change the record, and deleting the RecordSet deletes it.",
    ]


def explain_command(claim: RecordSet) -> str:
    """Return the command that explains a RecordSet."""
    namespace, name = claim.key
    return spell_dns("explain", f"recordset/{name}", namespace=namespace)


def spell_deletion(claim: RecordSet) -> str:
    """Return the command that deletes a RecordSet."""
    namespace, name = claim.key
    return spell_kubectl("delete", "recordset", name, "--namespace", namespace)


def _advise_removing(claim: RecordSet) -> str:
    return f"The RecordSet still exists. To remove it: {spell_deletion(claim)}"
