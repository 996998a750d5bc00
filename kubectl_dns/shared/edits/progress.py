"""Waits for the result of a RecordSet that was just written, and names the next step if it fails."""

import json
import time
from collections.abc import Callable

from kubectl_dns.client.cluster import FIELD_MANAGER, Cluster, conditions
from kubectl_dns.objects import active_passive, claims
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.edits.results import WriteOptions
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import CommandError, ExitCode
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.reasons import Reason
from libdnsapi.api.states import State, summarise
from libdnsapi.dns._rdata import body_field

PAUSE_SECONDS = 0.25
_FINAL = {State.REFUSED, State.CONFLICT, State.FAILED, State.LEAVING}
EditTest = Callable[[Document], bool]
"""Returns True if a RecordSet that others have edited since still has the user's edit."""


def follow(  # noqa: PLR0913 — the last three are keywords
    cluster: Cluster,
    written: Document,
    name: str,
    options: WriteOptions,
    *,
    is_new: bool,
    writer: str = "",
    has_edit: EditTest | None = None,
) -> Document:
    """Return the RecordSet once this spec is accepted or live, or when time is up. Raises CommandError if it fails.

    `writer` is the pipeline that reverts edits of this RecordSet.
    """
    key, until, stored = claims.key_of(written), time.monotonic() + options.patience, written
    while True:
        if not (has_edit and has_edit(stored)):
            _check_same(stored, written, writer)
        if is_new:
            _check_domain(stored, name)
        _check_state(stored, name, is_new=is_new)
        done = summarise(stored).state in {State.LIVE, State.PASSIVE}
        if not done and not options.wait and _is_accepted(stored):  # "not live yet" is wrong in a passive cluster
            done = not active_passive.explain_passive(
                active_passive.read_zones(cluster, key[0]).get(claims.zone_of(stored))
            )
        if done or time.monotonic() >= until:
            return stored
        time.sleep(PAUSE_SECONDS)
        stored = cluster.get("recordsets", key[1], key[0])


def _is_accepted(stored: Document) -> bool:
    """Return True if the current generation is accepted."""
    observed = conditions(stored).get(ConditionType.ACCEPTED, {}).get("observedGeneration") or 0
    return claims.accepted(stored) and observed >= stored["metadata"]["generation"]


def _check_same(stored: Document, written: Document, writer: str) -> None:
    """Fail if the values were edited again. "Live" would then be about somebody else's values."""
    fields = ("ttl", body_field(written["spec"]["type"]))
    if any(stored["spec"].get(field) != written["spec"].get(field) for field in fields):
        now = ", ".join([*claims.values(stored["spec"]), f"TTL {stored['spec'].get('ttl', 'unset')}"])
        what = f"RecordSet {'/'.join(claims.key_of(stored))}"
        message = f"{writer} has reverted the edit of {what}" if writer else f"somebody else has changed {what} since"
        raise CommandError(f"{message}. It now has {now}", code=ExitCode.NO)


def _check_domain(stored: Document, name: str) -> None:
    if (actual := (stored.get("status") or {}).get("fqdn") or name) != name:
        hints = f"{actual} is published until you remove the RecordSet.", _removal(stored)
        raise CommandError(f"--domain is wrong: the Zone makes this name {actual}", *hints, code=ExitCode.NO)


def _check_state(stored: Document, name: str, *, is_new: bool) -> None:
    summary = summarise(stored)
    if summary.state in _FINAL:
        why = f"{summary.reason}: {summary.message}" if summary.reason else "it is being deleted"
        hints = [*_adoption(stored, summary.reason), f"To see who can act: {explain_command(stored)}"]
        raise CommandError(f"{name} is not live. {why}", *hints, *[_removal(stored)] * is_new, code=ExitCode.NO)


def _adoption(stored: Document, reason: str) -> list[str]:
    """Say how to adopt a record that the provider already has."""
    if reason != Reason.PROVIDER_CONFLICT or "adoption" in stored["spec"]:
        return []
    namespace, name = claims.key_of(stored)
    patch = json.dumps({"spec": {"adoption": {"enabled": True}}}, separators=(",", ":"))
    flags = ["--namespace", namespace, f"--field-manager={FIELD_MANAGER}", "--type=merge", "--patch", patch]
    return [
        "To adopt an existing record of this type, stop whatever else writes it, and run:",
        f"  {spell_kubectl('patch', 'recordset', name, *flags)}",
        "Only a record with the same values and TTL is adopted. If they differ, ask for the existing ones first:",
        "  " + spell_dns("set", f"rset/{name}", stored["spec"]["type"], "VALUE...", ttl="TTL", namespace=namespace),
        "After that, you can change the record, and deleting the RecordSet deletes it.",
    ]


def explain_command(claim: Document) -> str:
    """Return the command that explains a RecordSet."""
    namespace, name = claims.key_of(claim)
    return spell_dns("explain", f"recordset/{name}", namespace=namespace)


def spell_deletion(claim: Document) -> str:
    """Return the command that deletes a RecordSet."""
    namespace, name = claims.key_of(claim)
    return spell_kubectl("delete", "recordset", name, "--namespace", namespace)


def _removal(claim: Document) -> str:
    return f"The RecordSet still exists. To remove it: {spell_deletion(claim)}"
