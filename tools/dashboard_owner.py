"""The first rows of the dashboard: the questions of a zone's owner. `$zone` is the chosen Zones."""

from tools.dashboard_panel import Colour, Panel, over_time, series

_ZONE = 'zone=~"$zone"'
_ZERO = f"0 * count({series('${provider}_zone_programmed', _ZONE)})"
"""0 while a controller reports one of the chosen Zones. Otherwise there is no data: a green 0 would be a lie."""


def _of_zones(metric: str, selector: str = "", by: str = "zone") -> str:
    """Return a gauge of the chosen Zones. After a change of leader, two pods can report the same Zone."""
    labels = ",".join(filter(None, (_ZONE, selector)))
    return f"max by (namespace, {by}) ({series(f'${{provider}}_zone_{metric}', labels)})"


def _records(states: str) -> str:
    return _of_zones("record_sets", f'state=~"{states}"', by="zone, state")


def _total(title: str, query: str, about: str, above_zero: Colour) -> Panel:
    return Panel(title, "short", {title: f"sum({query}) or {_ZERO}"}, about, "stat", above_zero)


_PROBLEMS = _of_zones("problems", by="zone, team, reason")
_DRIFT = f"round({over_time('increase', '${provider}_drift_total', _ZONE, '$__range')}) > 0"

OWNER_ROWS: dict[str, list[Panel]] = {
    "Are my zones working?": [
        _total(
            "Working zones",
            _of_zones("paused") + " == bool 0 unless " + _of_zones("problems", 'team=""'),
            "Zones that neither fail nor are paused. A Zone that was never accepted is not counted.",
            "green",
        ),
        _total(
            "Failing zones",
            _of_zones("problems", 'team=""'),
            "The zone itself has a problem, so its changes may wait. Run `kubectl dns zones --all-namespaces`.",
            "red",
        ),
        _total(
            "Paused zones",
            _of_zones("paused"),
            "Nothing is sent to the provider until you run `kubectl dns resume`.",
            "orange",
        ),
    ],
    "Are my records live?": [
        _total("Live records", _records("programmed"), "The provider has these record sets as declared.", "green"),
        _total(
            "Failing records",
            _records("failed"),
            "Accepted, but not published as declared. RecordSets that the Zone refuses are not counted: "
            "`kubectl dns records --all-namespaces --problems` lists both.",
            "red",
        ),
        _total(
            "Changes on their way",
            _records("pending|deferred|unknown|leaving"),
            "Changes and deletions that are queued, held or paused, or that the provider has not confirmed yet.",
            "blue",
        ),
    ],
    "Was anything deleted or overwritten?": [
        _total(
            "Deleted, still answering",
            _records("waiting"),
            "Deleted records that wait in a protected Zone. To keep one, apply its RecordSet again.",
            "blue",
        ),
        _total(
            "Zones to confirm",
            _of_zones("held_deletions"),
            "These Zones hold deletions. `kubectl dns confirm` lists them, and asks you.",
            "red",
        ),
        _total(
            "Changed by others",
            _DRIFT,
            "Records that somebody changed at the provider and dnsapi restored, in the chosen time range.",
            "orange",
        ),
    ],
    "Where is the problem?": [
        Panel(
            "Problems by zone, team and reason",
            "short",
            {
                "{{zone}} {{team}} {{reason}}": _PROBLEMS,
                "{{zone}} deletions held": _of_zones("held_deletions") + " > 0",
                "{{zone}} paused": _of_zones("paused") + " > 0",
                "no problems": f"{_ZERO} unless on () "
                f"({_PROBLEMS} or {_of_zones('held_deletions')} > 0 or {_of_zones('paused')} > 0)",
            },
            "The number of a team's failing RecordSets, or 1 for the zone itself.",
        ),
    ],
    "How long does a change take?": [
        Panel(
            "Age of the oldest unconfirmed change",
            "s",
            {"{{zone}}": _of_zones("pending_change_age_seconds")},
            "A peak is about the time from sending a change until the provider confirms it. "
            "A change between two scrapes does not show.",
        ),
    ],
}
