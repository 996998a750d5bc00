"""What must be true of one zone when all clusters are at rest."""

from collections.abc import Iterator

from tests.simulation.active_passive.judge import RebuildJudge
from tests.simulation.active_passive.ledgers import ROLE_KEY, Ledger, is_programmed, read_role
from tests.simulation.active_passive.roles import is_page
from tests.simulation.judge.active_passive_statuses import TRUE
from tests.simulation.judge.answers import HOST_TYPES
from tests.simulation.judge.objects import Document, condition, content_of, key_of
from tests.simulation.judge.writes import Finding
from tests.simulation.world.records import Key, at

BACK = "A rebuilt cluster gets its names back"


def check_rest(judge: RebuildJudge, running: list[Ledger]) -> Iterator[Finding]:
    active = judge.active
    for ledger in running:
        if not ledger.activation:
            continue
        role = ledger.status.get("role")
        if (role == "Active") != (ledger is active):
            yield TRUE, f"{ledger} is {role}, and the record does not say so"
        if ledger is not active:
            yield from _check_passive(judge, ledger)
            continue
        for claim in ledger.claims.values():
            yield from _check_claim(judge, ledger, claim)
        yield from _check_leftovers(judge, ledger)
        has_pages = any(is_page(record.key) for record in judge.zone.records.values())
        if has_pages and ledger.activation == "Manual":
            yield "It ends", f"{ledger} has left pages of receipts without Automatic"


def _check_passive(judge: RebuildJudge, ledger: Ledger) -> Iterator[Finding]:
    for claim in ledger.claims.values():
        if ledger.status.get("role") == "Passive" and is_programmed(claim.get("status", {})):
            yield TRUE, f"{_name(claim)} is Programmed in {ledger}, which is passive"
    marked = ledger.list_marked_leftovers()
    if marked and ledger.status.get("role") == "Passive":
        yield TRUE, f"{ledger} is passive, and marks {sorted(marked)} as left over"

    # A record that changes after the first read ends the chance. A Zone that is passive keeps its whole group passive.
    present = at(judge.zone.records, ROLE_KEY)
    has_seen_change = any(at(read.shown, ROLE_KEY) != present for read in ledger.reads if read.shows(ROLE_KEY.name))
    has_passive_sibling = any(_was_passive_beside(other, ledger) for other in ledger.siblings if other is not ledger)
    named = read_role(judge.zone.records)
    is_new = ledger.was_always_automatic and not ledger.is_from_backup
    has_the_name = not named.ledger or (ledger.cluster_name and named.cluster == ledger.cluster_name)
    if is_new and has_the_name and not has_seen_change and not has_passive_sibling:
        yield BACK, f"{ledger} has not made itself active"


def _was_passive_beside(sibling: Ledger, ledger: Ledger) -> bool:
    """A person who activates the sibling later gives the ledger no second chance."""
    return sibling.status.get("role") != "Active" or sibling.activated_at > ledger.created_at


def _check_claim(judge: RebuildJudge, ledger: Ledger, claim: Document) -> Iterator[Finding]:
    key, status = key_of(claim["spec"]), claim.get("status", {})
    if is_programmed(status):
        if judge.content(key) != content_of(claim["spec"]):
            yield TRUE, f"{_name(claim)} is Programmed, and the provider has {at(judge.zone.records, key)}"
        return
    if condition(status, "Accepted")["status"] != "True" or "deletionTimestamp" in claim["metadata"]:
        return

    # A refusal is final until the next edit.
    if key.name in judge.zone.refuses and condition(status, "Programmed")["reason"] == "ProviderInvalidRequest":
        return

    at_name = {record.key for record in judge.zone.records.values() if record.key.name == key.name}
    in_the_way = {other for other in at_name if other == key or judge.provider.excludes(other, key)}
    may_take_clients = key not in at_name and at_name > in_the_way
    if may_take_clients:
        return
    namespace = claim["metadata"]["namespace"]
    for other in in_the_way:
        can_be_replaced = other == key or {other.type, key.type} <= HOST_TYPES
        if not can_be_replaced or other in ledger.owned or (other, namespace) not in _list_promised(judge, ledger):
            return
    yield BACK, f"{_name(claim)} in {ledger} says: {condition(status, 'Programmed')['message']}"


def _list_promised(judge: RebuildJudge, ledger: Ledger) -> set[tuple[Key, str]]:
    """Return the records of earlier clusters that this one must get when their namespace asks."""
    if not ledger.has_succeeded or ledger.activation != "Automatic":
        return set()
    inherited = (old for old in judge.publications.all if old.ledger is not ledger)
    return {(old.key, old.namespace) for old in inherited if old.is_promised}


def _check_leftovers(judge: RebuildJudge, ledger: Ledger) -> Iterator[Finding]:
    """Each promised record that nobody has taken is a leftover. One that was published at the last moment may be."""
    certain = {key for key, _ in _list_promised(judge, ledger)} - ledger.owned.keys()
    possible = set()
    for old in judge.publications.all:
        if ledger.has_succeeded and old.ledger is not ledger and old.content == judge.content(old.key):
            possible.add(old.key)
    possible -= {key_of(claim["spec"]) for claim in ledger.claims.values() if is_programmed(claim.get("status", {}))}

    counted = ledger.status.get("leftOver", 0)
    marked = ledger.list_marked_leftovers()
    judge.zone.counts["leftovers"] += len(marked)
    if not certain <= marked <= possible:
        yield TRUE, f"{ledger} marks {sorted(marked)} as left over, and not {sorted(certain)}"
    if counted != len(marked):
        yield TRUE, f"{ledger} counts {counted} leftovers, and marks {sorted(marked)}"


def find_orphans(judge: RebuildJudge, programmed: set[Key]) -> Iterator[Finding]:
    """After the deletion of all RecordSets: whoever has taken a record over must delete it too."""
    for key in sorted(programmed):
        if found := at(judge.zone.records, key):
            yield "No orphan", f"the RecordSet is gone, and its record is not: {found}"


def _name(claim: Document) -> str:
    return "{namespace}/{name}".format(**claim["metadata"])
