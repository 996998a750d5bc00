"""Lists the records that ExternalDNS would not resume after a return to it, because they lack its marker. Pure."""

from collections.abc import Iterator

from kubectl_dns.commands.migrate.progress.comparison import Comparison
from kubectl_dns.commands.migrate.progress.results import Row
from kubectl_dns.objects import members
from kubectl_dns.terminal import output

_SHOWN = 20


def list_not_resumed(found: Comparison) -> list[Row]:
    """Return the pipeline's rows whose records dnsapi owns without a marker of the pipeline's owner id."""
    keys: set[tuple[object, ...]] = set()
    for zone, report in found.reports.items():
        keys.update((zone, record.name, record.type, record.set_identifier or "") for record in report.unmarked or ())
    return [row for row in found.rows if row.key in keys]


def count_unlisted(found: Comparison) -> int:
    """Return how many more of them the Zones count, but do not list."""
    return sum((report.unmarked_count or 0) - len(report.unmarked or ()) for report in found.reports.values())


def describe_way_back(found: Comparison, *, everything: bool) -> Iterator[str]:
    """Yield the list with its step, or nothing if ExternalDNS would resume all records."""
    rows = list_not_resumed(found)
    total = len(rows) + count_unlisted(found)
    if not total:
        return
    records = output.count(total, "record")
    yield f"If you go back, ExternalDNS will not resume {records} without a marker of owner {found.owner_id}:"
    shown = rows if everything else rows[:_SHOWN]
    has_several_zones = len(found.zones) > 1
    for row in shown:
        zone = f"  (Zone {row.zone})" if has_several_zones else ""
        yield f"  {row.name} {members.titled(row.type, row.set_identifier)}{zone}"
    if len(shown) < total:
        hint = "--all shows more" if len(shown) < len(rows) else "a Zone lists only the first ones"
        yield f"  and {total - len(shown)} more; {hint}"
    yield "After going back, delete each at the provider. ExternalDNS then creates it again, with a marker."
