"""Which records of source objects are behind Cloudflare's proxy, and which TTL the others have."""

from collections.abc import Collection, Iterator, Sequence
from itertools import product

from tests.simulation.judge.objects import Document
from tests.simulation.judge.resolver import is_within
from tests.simulation.judge.writes import Finding
from tests.simulation.sources.manifests import PROXIED
from tests.simulation.sources.published import Made
from tests.simulation.sources.wishes import Moment, Wish
from tests.simulation.world.records import AUTOMATIC, Record

PROMISE = "The proxy is as asked for"
USUAL_TTL = 300
_TUNNELS = "cfargotunnel.com"


def is_proxied(record: Record) -> bool:
    return ("proxied", True) in record.routing


def needs_proxy(wish: Wish, setting: str | None, *, was_proxied: bool) -> bool:
    """Return True if a wish's record must be proxied, and False if it must not. `setting` is that of the pipeline."""
    if any(is_within(target, _TUNNELS) for target in wish.targets):
        return True
    if wish.proxied is not None:
        return wish.proxied
    if setting != "true":
        return False
    has_underscore = any(label.startswith("_") for label in wish.host.split("."))
    return was_proxied or (wish.is_web and not has_underscore)


def check_record(record: Record) -> Iterator[Finding]:
    """Judge a record that we have written."""
    if record.key.type == "CNAME" and is_within(record.value, _TUNNELS) and not is_proxied(record):
        yield PROMISE, f"{record} leads to a tunnel, which works only behind the proxy"


def check_decision(made: Made, earlier: Collection[bool], moments: Sequence[Moment]) -> Iterator[Finding]:
    """Judge a new or edited RecordSet. `earlier` has whether the sources may have taken its name for proxied."""
    # Pipelines and objects have watches of their own, so any setting can meet any wish.
    settings = set(map(_read_setting, moments))
    wishes = {wish for moment in moments for wish in _list_wishes(moment, made)}
    cases = product(wishes, settings, earlier)
    right = {needs_proxy(wish, setting, was_proxied=was_proxied) for wish, setting, was_proxied in cases}
    if right and asks_for_proxy(made.document) not in right:
        yield PROMISE, f"the RecordSet of {made.key} has proxied={asks_for_proxy(made.document)}"


def check_at_rest(records: Sequence[Record], wishes: Sequence[Wish], moment: Moment) -> Iterator[Finding]:
    """Judge the records of a name that has the targets of these wishes. Of several wishes, any may decide."""
    setting = _read_setting(moment)
    for record in records:
        state = is_proxied(record)
        if not any(state == needs_proxy(wish, setting, was_proxied=state) for wish in wishes):
            yield PROMISE, f"{record} stays, although {wishes[0].source} must have proxied={not state}"
        ttls = {AUTOMATIC} if state else {wish.ttl or USUAL_TTL for wish in wishes}
        if record.ttl not in ttls:
            yield "It ends", f"{record} stays, although {wishes[0].source} asks for the TTL {min(ttls)}"


def asks_for_proxy(record_set: Document) -> bool:
    return record_set["spec"].get("options", {}).get("proxied", False)


def _list_wishes(moment: Moment, made: Made) -> list[Wish]:
    """An object with a mistake, or without its address, keeps what it asked for last."""
    place = made.namespace, made.key.name
    return [wish for wish in (*moment.wishes, *moment.kept) if wish.targets and (wish.namespace, wish.host) == place]


def _read_setting(moment: Moment) -> str | None:
    """While a pipeline is renamed, both have the same settings."""
    return next((pipeline["spec"].get("config", {}).get(PROXIED) for pipeline in moment.pipelines), None)
