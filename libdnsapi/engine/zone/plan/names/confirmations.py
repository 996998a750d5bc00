"""Lets the Zone's owner take over a record set that the rules of adoption leave alone. Pure.

The refusal describes both sides and has a token. The takeover happens only while the same facts give the same token.
"""

import shlex
from dataclasses import replace
from hashlib import sha256

from libdnsapi.api.dns.fields.adoptable import LOSS_LENGTH, MOST_OWNERS, OWNER_LENGTH, Adoptable, adoption_token
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.dns.mail.losses import list_policy_losses
from libdnsapi.engine.adapter import Dialect, RecordSet
from libdnsapi.engine.zone.model.active_passive_receipts import hash_record, make_receipt
from libdnsapi.engine.zone.model.decisions import Keep, Put, Refuse, Wait
from libdnsapi.engine.zone.model.descriptions import difference, in_full
from libdnsapi.engine.zone.model.items import Item
from libdnsapi.engine.zone.model.record_sets import is_empty
from libdnsapi.engine.zone.plan.evidence.context import ZoneContext
from libdnsapi.engine.zone.plan.evidence.markers import find_other_namespace, find_other_owners, possible_markers
from libdnsapi.engine.zone.plan.evidence.ownership import is_marked
from libdnsapi.engine.zone.plan.evidence.record import RecordState

SIDE = 400
"""The length of each side's values. Every entry of a ledger object may have both."""
DIGEST_DIGITS = 16


def offered(refusal: Refuse, state: RecordState, context: ZoneContext, *, same: bool) -> Refuse:
    """Add to a refusal what the Zone's owner can confirm, if the record set can be taken over at all."""
    item = state.item
    desired = state.item.desired
    observed = state.observed
    dialect = state.dialect
    if desired is None or observed is None or not _can_be_confirmed(state, observed, context):
        return refusal
    owners = find_other_owners(item, observed, context.adoption.markers, context.records, dialect)
    facts = (*item.key, state.zone_id, item.name, *item.set_key, item.digest, dialect.digest(observed), owners)
    found, wanted = difference(observed, desired, dialect, SIDE)
    adoptable = Adoptable(
        token=adoption_token(describe_scope(state, context), *facts),
        found=found,
        wanted=None if same else wanted,
        mail_loss=None if same else _describe_mail_loss(observed, desired, dialect),
        marker_owners=tuple(owner[:OWNER_LENGTH] for owner in owners[:MOST_OWNERS]) or None,
        marker_namespace=find_marked_namespace(item, observed, context) or None,
        values_digest=_digest_values(observed, desired, dialect, same=same),
    )
    who = "After the preview, the Zone's owner" if item.preview else "The Zone's owner"
    advice = f"{who} can take it over for this RecordSet with `{spell_takeover(item.name, context)}`."
    return replace(refusal, message=f"{refusal.message} {advice}", adoptable=adoptable)


def find_marked_namespace(item: Item, observed: RecordSet, context: ZoneContext) -> str:
    """Return the other namespace that the marker names, or "". The Zone's own namespace may take any record over."""
    if not context.adoption.tenancy.hides_from(item):
        return ""
    return find_other_namespace(item, observed, context.records, context.dialect)


def _describe_mail_loss(observed: RecordSet, desired: RecordSet, dialect: Dialect) -> str | None:
    """Return the mail policies that a takeover removes or weakens. The shortened sides of the offer may not show it."""
    if observed.key.type != "TXT":
        return None
    losses = list_policy_losses(observed.key.name, _read_texts(observed, dialect), _read_texts(desired, dialect))
    text = "; ".join(losses)
    if len(text) > LOSS_LENGTH:
        return f"{text[: LOSS_LENGTH - 1]}…"
    return text or None


def _read_texts(record_set: RecordSet, dialect: Dialect) -> list[str]:
    """Return the plain texts of a TXT record set. Each is read alone, so that an unreadable one hides no other."""
    texts: list[str] = []
    for value in record_set.values:
        match dialect.spec_fields(replace(record_set, values=(value,))):
            case {"txt": {"values": [str() as text]}}:
                texts.append(text)
            case _:
                continue
    return texts


def _digest_values(observed: RecordSet, desired: RecordSet, dialect: Dialect, *, same: bool) -> str | None:
    """Return what takeovers share that differ only in a TTL which they keep. Return None if no TTL is kept."""
    afterwards = observed if same else desired
    if observed.ttl is None or observed.ttl != afterwards.ttl:
        return None
    sides = difference(replace(observed, ttl=None), replace(afterwards, ttl=None), dialect, SIDE)
    return sha256(repr(sides).encode()).hexdigest()[:DIGEST_DIGITS]


def spell_takeover(name: str, context: ZoneContext) -> str:
    """Return the command with which the Zone's owner takes a name over. A shell would expand a wildcard."""
    return _spell_command(f"take-over {shlex.quote(name)}", context)


def spell_confirmation(item: Item, context: ZoneContext) -> str:
    """Return the command that confirms an item's offer. In a passive Zone, only the switch does."""
    return _spell_command("activate", context) if item.passive else spell_takeover(item.name, context)


def _spell_command(command: str, context: ZoneContext) -> str:
    """Without --namespace, the Zone's owner would need the right to read all Zones."""
    namespace = context.adoption.zone_namespace
    return f"kubectl dns {command} --namespace {namespace}" if namespace else f"kubectl dns {command}"


def unless_confirmed(
    refusal: Refuse, state: RecordState, desired: RecordSet, observed: RecordSet, context: ZoneContext
) -> Keep | Put | Wait | Refuse:
    """Take the record set over if the Zone's owner, or a receipt, confirms exactly what this refusal offers."""
    if refusal.adoptable is None:
        return refusal
    if refusal.adoptable.token not in context.adoption.confirmed and not has_receipt(state.item, observed, context):
        return refusal
    # The token covers the owners in the markers. An outdated read could hide one that the Zone's owner has not seen.
    places = possible_markers(state.item, observed, context.adoption.markers, state.dialect)
    if not context.stale_names.isdisjoint(places):
        return Wait(WaitCause.READ)
    is_equal = refusal.adoptable.wanted is None
    return Keep(observed) if is_equal else Put(desired, overwrites=in_full(observed, state.dialect))


def has_receipt(item: Item, found: RecordSet, context: ZoneContext) -> bool:
    """Return True if the item's namespace published exactly this record set in the cluster before its rebuild."""
    inheritance = context.adoption.inheritance
    # A preview takes nothing over. It keeps its offer, which a person needs for a RecordSet beyond its quota.
    if inheritance is None or item.preview:
        return False
    record_hash = hash_record(context.zone_id, found.key, context.dialect.digest(found))
    return make_receipt(record_hash, item.key.namespace) in inheritance.receipts


def may_adopt_if_shared(item: Item, context: ZoneContext) -> bool:
    """Return False if the zone is shared, and its Zone permits neither every adoption nor this item's marker settings.

    Such an item still needs a marker at the provider, or the confirmation of the Zone's owner.
    """
    rules = context.adoption
    return rules.allowed or rules.tenancy.permitted_markers.covers(item.marker)


def _can_be_confirmed(state: RecordState, observed: RecordSet, context: ZoneContext) -> bool:
    """Return False for ACME tokens, and in a shared zone that does not permit this item's adoption."""
    is_open = not context.is_shared or may_adopt_if_shared(state.item, context)
    return is_open and not state.item.acme_tokens and not is_empty(observed)


def describe_scope(state: RecordState, context: ZoneContext) -> str:
    """Return what limits the tokens for an item that lacks its record: the ledger, its turn, and the last loss."""
    scope = context.adoption.ledger_uid
    has_other_writers = context.is_shared or state.has_other_active
    if has_other_writers and is_marked(state) and state.item.restored is None:
        # Each loss has its own token, or two clusters with left-over confirmations would take turns forever.
        scope += f" lost {int((state.item.facts.pending_since or context.now).timestamp())}"
    return scope
