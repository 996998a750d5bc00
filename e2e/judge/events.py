"""The tenant who has only kubectl, and so reads the Events that `kubectl describe` shows."""

from collections.abc import Collection

from e2e.judge.answers import Answers
from e2e.judge.statements import Said
from e2e.judge.verdicts import Score
from e2e.judge.world import ROUTES, TEAM, Asker, Kind
from e2e.kube import Document

SPEAKER = "tenant without the plugin, describe"
_DESCRIBED = {Kind.INGRESS, Kind.SERVICE, *ROUTES}


def check_events(
    events: list[Document], askers: list[Asker], hidden_hosts: Collection[str], answers: Answers, score: Score
) -> None:
    """Expect that the last word on a host is a Warning exactly where the resolver does not give it."""
    for asker in askers:
        if asker.namespace != TEAM or asker.kind not in _DESCRIBED or asker.is_opted_out:
            continue
        own = [event for event in events if _is_about(event, asker)]
        for host in asker.wanted_hosts:
            said = _read_events(own, host)
            is_met = answers.gives(asker, host)
            # The sources see no more than a team does. Another record may answer although the object gets none.
            if said is Said.ALARM and is_met and host in hidden_hosts:
                said = Said.REMARK
            # A cloud takes minutes for a load balancer, so a Service gets its Warning only after five.
            if said is Said.ALL_CLEAR and asker.kind is Kind.SERVICE and not asker.target:
                said = Said.NOT_YET
            evidence = [(event["type"], event["message"]) for event in own]
            score.compare(SPEAKER, f"{host} of {asker}", said, evidence, is_met=is_met, is_knowable=True)


def _is_about(event: Document, asker: Asker) -> bool:
    about = event["involvedObject"]
    return (about["kind"], about["name"]) == (asker.kind.value, asker.name)


def _read_events(events: list[Document], host: str) -> Said:
    """Read from top to bottom. A Warning counts if it begins with the host, until an Event says that it is live."""
    said = Said.ALL_CLEAR
    for event in sorted(events, key=_read_time):
        message = event["message"]
        first_words = message.partition(": ")[0].replace(",", "").split()
        if event["type"] == "Warning" and host in first_words:
            said = Said.ALARM
        elif event["reason"] in {"RecordSetProgrammed", "SameValues"} and _names_host(message, host):
            said = Said.ALL_CLEAR
    return said


def _names_host(message: str, host: str) -> bool:
    """Return True if a message has a record's name, such as `(A www)`. It is relative to its Zone."""
    name = message.partition("(")[2].partition(")")[0].partition(" ")[2]
    return name == "@" or host.startswith(f"{name}.")


def _read_time(event: Document) -> str:
    series = event.get("series") or {}
    return str(series.get("lastObservedTime") or event["eventTime"])
