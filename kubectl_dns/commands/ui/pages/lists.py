"""The pages that need only the snapshot: Start, Names and Deletions."""

import ipaddress
import re
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime

from kubectl_dns.commands.records.filters import RecordFilter, describe_unfinished
from kubectl_dns.commands.ui.owner_search import Owned, find_owned, split_namespace
from kubectl_dns.commands.ui.snapshot import UnpublishedHost
from kubectl_dns.commands.ui.visit import Page, Visit
from kubectl_dns.inputs.typed_names import dns_name
from kubectl_dns.objects import waiting
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.inventory import Inventory
from kubectl_dns.shared.diagnosis.view import View
from kubectl_dns.shared.history.writes import shown_time
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.status.states import State
from libdnsapi.dns import quoting

PROBLEMS = "Needs attention"
"""A choice beside the states."""
_DOUBTS = 3
"""For how many Zones a search says that it lacks their unmanaged records."""
_ONLY_IN_VALUES = re.compile(r'[ =;:+"]')
_ADDRESS_PATTERN = re.compile(r"((?:\d+\.){1,3})\*(?:\.\*)*")
_URL = re.compile(r"^https?://([^/:?#]+).*")


def start(visit: Visit) -> Page:
    """Show what needs somebody, the Zones, and where the namespace may publish."""
    snapshot = visit.snapshot
    zones = sorted(snapshot.zones or (), key=lambda zone: not zone.needs_attention)
    commands = [
        visit.command("records", problems=True, zone=visit.chosen_zone, namespace=snapshot.namespace),
        visit.command("zones", namespace=snapshot.namespace),
    ]
    values = {
        "problems": visit.rows(snapshot.problems),
        "zones": visit.rows(zones, "zones"),
        "grants": visit.rows(snapshot.grants or (), "grants"),
        "deleted": sum(record.deleted for record in snapshot.records or ()),
    }
    return Page("start", "Start", commands, values)


def names(visit: Visit) -> Page:
    """List the records that match a search and the filters."""
    chosen = _read_filter(visit)
    typed, named_namespace = split_namespace(visit.text("q"))
    text = _URL.sub(r"\1", typed)
    namespace = named_namespace or visit.text("namespace")
    scope = _select_scope(visit, namespace)
    owned = find_owned(visit, text, named_namespace, scope)
    search = _Search(text, chosen, owned)
    zone = visit.chosen_zone

    found = []
    in_values = []
    for record in scope:
        if search.finds(record):
            found.append(record)
        elif search.finds_in_value(record) or search.finds_in_namespace(record):
            in_values.append(record)

    # An unmanaged record has no namespace and no state.
    may_be_unmanaged = not namespace and not visit.text("state")
    inventories = _read_inventories(visit) if may_be_unmanaged and (text or zone or chosen.type) else []
    unmanaged: list[ClaimedRecord] = []
    for inventory in inventories:
        unmanaged += filter(search.finds_anywhere, inventory.records)

    where = {"zone": zone, "namespace": namespace or visit.snapshot.namespace}
    commands = [_records_command(visit, reading, **where) for reading in search.readings]
    commands += [_records_command(visit, chosen, **(where | options)) for options in owned.options]
    commands += [visit.command("explain", source, no_dns=True) for source in owned.sources]
    values = {
        "rows": visit.rows(found),
        "in_values": visit.rows(in_values, "in_values"),
        "unmanaged": visit.rows(unmanaged, "unmanaged"),
        "doubts": [inventory.doubt for inventory in inventories if inventory.doubt][:_DOUBTS],
        "choices": _list_choices([*(visit.snapshot.records or ()), *visit.snapshot.copies]),
        "search": visit.text("q"),
        "zone": zone,
        "explainable": [text] if len(search.readings) > 1 and "*" not in text else owned.sources,
        "requests": visit.rows(_find_requests(visit, search, namespace), "requests"),
        "unfinished": describe_unfinished(scope, found) if search.is_by_value else "",
    }
    return Page("names", "Names", commands, values)


class _Search:
    """A text from the search field, together with the filters."""

    def __init__(self, text: str, chosen: RecordFilter, owned: Owned) -> None:
        self.readings = [] if owned.has_kind else _readings(text, chosen)
        self._owned = owned
        self._alternatives = [reading.tests() for reading in self.readings]
        self._filters = chosen.tests()
        self._part = text.casefold().removesuffix(".")

    @property
    def is_by_value(self) -> bool:
        """True for a search for an address, a network or a host name."""
        return any(reading.points_to for reading in self.readings)

    def finds_request(self, request: UnpublishedHost) -> bool:
        """Return True if a host without a RecordSet is found. It has no values, no type and no state."""
        if self._owned.has_kind:
            return request.argument in self._owned.sources
        for reading in self.readings:
            is_filtered_out = reading.type or reading.state or (reading.problems and not request.is_problem)
            if not (is_filtered_out or reading.points_to) and reading.matches_name(request.name):
                return True
        return False

    def finds(self, record: ClaimedRecord) -> bool:
        """Return True if one of the page's commands would find a record."""
        if self._owned.has(record):
            return self._passes_filters(record)
        return any(all(test(record) for test in tests) for tests in self._alternatives)

    def finds_in_value(self, record: ClaimedRecord) -> bool:
        """Return True if the text is a part of a value."""
        if not self._part or not self._passes_filters(record):
            return False
        texts = list(record.values)
        if record.type == "TXT":  # a list shows its quotes and backslashes with escapes
            texts += map(quoting.from_display, record.values)
        return any(self._part in text.casefold() for text in texts)

    def finds_in_namespace(self, record: ClaimedRecord) -> bool:
        """Return True if the text is a part of the RecordSet's namespace."""
        return bool(self._part) and self._part in record.owner.namespace and self._passes_filters(record)

    def finds_anywhere(self, record: ClaimedRecord) -> bool:
        """Return True if a record is found by its name or its values."""
        return self.finds(record) or self.finds_in_value(record)

    def _passes_filters(self, record: ClaimedRecord) -> bool:
        return all(test(record) for test in self._filters)


def _find_requests(visit: Visit, search: _Search, namespace: str) -> list[UnpublishedHost]:
    """Return the hosts of source objects that have no RecordSet."""
    in_scope = []
    for host in visit.snapshot.unpublished:
        if namespace in ("", host.source.namespace) and visit.chosen_zone in ("", host.zone):
            in_scope.append(host)
    return list(filter(search.finds_request, in_scope))


def _read_filter(visit: Visit) -> RecordFilter:
    state = visit.text("state").capitalize()
    if state == PROBLEMS:
        return RecordFilter(type=visit.text("type"), problems=True)
    if state not in {"", *State}:
        raise CommandError(f'"{visit.text("state")}" is not a state')
    return RecordFilter(type=visit.text("type"), state=state)


def _select_scope(visit: Visit, namespace: str) -> list[ClaimedRecord]:
    """Return the records of the chosen Zone and namespace."""
    zone = visit.chosen_zone
    records = visit.snapshot.records_in(zone) if zone else visit.snapshot.records
    return [record for record in records or () if namespace in ("", record.owner.namespace)]


def _list_choices(records: Sequence[ClaimedRecord]) -> dict[str, list[str]]:
    return {
        "zone": sorted({str(record.zone) for record in records}),
        "namespace": sorted({record.owner.namespace for record in records}),
        "type": sorted({record.type for record in records}),
        "state": [PROBLEMS, *State],
    }


def _read_inventories(visit: Visit) -> list[Inventory]:
    """Return the unmanaged records of the chosen Zone, or else of all known ones."""
    view = visit.snapshot.view.through(visit.cached)
    return [view.inventory(place.zone) for place in view.known if visit.chosen_zone in ("", str(place.zone))]


def _readings(search: str, chosen: RecordFilter) -> list[RecordFilter]:
    """Return what a search can mean: an address or network, a pattern, or else a part of a name and a target.

    A text that only a value can contain has none of these meanings.
    """
    if found := _ADDRESS_PATTERN.fullmatch(search):
        octets = found[1].split(".")[:-1]
        search = f"{'.'.join([*octets, '0', '0', '0'][:4])}/{8 * len(octets)}"
    with suppress(ValueError):
        ipaddress.ip_network(search, strict=False)
        return [replace(chosen, points_to=search)]
    if search.isprintable() and _ONLY_IN_VALUES.search(search):
        return []
    if not search or search.endswith("*"):
        return [replace(chosen, pattern=search)]
    if "*" in search:  # it may lack the domain
        return [replace(chosen, pattern=search), replace(chosen, pattern=f"{search.removesuffix('.')}.*")]
    search = dns_name(search)
    by_name = replace(chosen, pattern=f"*{search}*")
    return [by_name, replace(chosen, points_to=search)] if "." in search and "/" not in search else [by_name]


def _records_command(visit: Visit, chosen: RecordFilter, **where: str) -> str:
    filters = {"points_to": chosen.points_to, "type": chosen.type, "state": chosen.state}
    return visit.command("records", *filter(None, [chosen.pattern]), problems=chosen.problems, **filters, **where)


def deletions(visit: Visit) -> Page:
    """List the records whose deletion has not reached the provider, the next one first."""
    snapshot = visit.snapshot
    deleted = [record for record in snapshot.records or () if record.deleted]
    rows = visit.rows(sorted(deleted, key=lambda record: record.due_at))
    zones = visit.rows([zone for zone in snapshot.zones or () if zone.held or zone.waiting], "zones")
    commands = [visit.command("confirm", str(zone.key), dry_run=True) for zone in zones.shown]
    commands.append(visit.command("records", zone=visit.chosen_zone, namespace=snapshot.namespace))

    began = _find_first_deletions(snapshot.view)
    teams = sorted({record.owner.namespace for record in rows.shown} & began.keys())
    undos = [visit.command("undo", since=shown_time(began[team]), namespace=team) for team in teams]
    return Page("deletions", "Deletions", commands, {"rows": rows, "zones": zones, "undos": undos})


def _find_first_deletions(view: View) -> dict[str, datetime]:
    """Return when the oldest waiting deletion of each namespace began."""
    began: dict[str, datetime] = {}
    for claim, record in view.pairs:
        if record.deleted:
            since = waiting.since(claim)
            namespace = record.owner.namespace
            began[namespace] = min(since, began.get(namespace, since))
    return began
