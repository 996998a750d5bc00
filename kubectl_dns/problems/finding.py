"""Collects the problems of RecordSets and of source objects. Events expire, so they only add to what is found."""

from collections.abc import Iterator, Sequence

from kubectl_dns.explain import refusals, relations
from kubectl_dns.explain.explanation import Explanation, ExplanationResult, is_zone_missing, steps
from kubectl_dns.explain.groups import Pair
from kubectl_dns.explain.sources import marks
from kubectl_dns.explain.view import View
from kubectl_dns.objects import roles, zone_facts
from kubectl_dns.objects.source_kinds import CERTIFICATE, KINDS, SourceName
from kubectl_dns.problems.model import Problem, ProblemList
from kubectl_dns.terminal.commands import spell_dns
from libdnsapi.api._dnssec import SigningState
from libdnsapi.api._roles import Role
from libdnsapi.api.advice import AUTHOR, ZONE_OWNER
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.states import State


def find_problems(
    view: View, namespace: str, servers: Sequence[str] | None = None, *, with_copies: bool = False
) -> ProblemList:
    """Return the problems of a namespace, or for "" of all that may be read.

    Unless `servers` is None, DNS decides what the cluster cannot: those servers, or else each Zone's own.
    """
    pairs = [pair for pair in view.pairs if namespace in ("", pair[1].owner[0])]
    items = [_explain_record(pair, view) for pair in pairs if pair[1].problem and (with_copies or not pair[1].is_copy)]
    items += _find_zone_problems(view, namespace)
    unseen: list[str] = []
    sources = view.around.sources(namespace or view.namespace, everywhere=not namespace)
    if sources := [source for source in sources if source.kind is not CERTIFICATE]:
        from kubectl_dns.problems.requests import check_requests  # noqa: PLC0415 — slow imports for source objects only

        found = check_requests(view.around.requests(sources), view, servers)
        items += [one for one in found.items if view.chosen in (None, one.zone)]
        unseen += found.unseen
    unseen += _find_limits(view, namespace, pairs)
    return ProblemList(sorted(items, key=lambda one: (one.actor, one.name.split(".")[::-1], one.type)), unseen)


def _explain_record(pair: Pair, view: View) -> Problem:
    """Explain a record's problem in one sentence. It makes no request, so it suits long lists."""
    claim, record = pair
    zone, source = view.zones.get(record.zone), next(iter(marks.contributors(claim)), None)
    found = Explanation(
        record,
        [*steps(claim, record, zone), *relations.parent(zone, view.zones)],
        zone_missing=is_zone_missing(claim, zone),
        own_action=refusals.of(pair, view.known, (), source).action,
    )
    is_about_zone = record.problem == WarningReason.NOT_DELEGATED or record.summary.state is State.HELD
    actors = [one.who for one in found.actions] or [ZONE_OWNER if is_about_zone else AUTHOR]
    step = found.stopped or next((one for one in found.steps if one.result is ExplanationResult.WARN), None)
    message = step.message if step else record.summary.message
    actor = actors[-1 if record.due_at else 0]  # the first advice for a waiting deletion is the way back
    subject = SourceName("RecordSet", *record.owner)
    return Problem(subject, record.name, record.title, record.zone, record.problem, message, actor, record)


def _find_zone_problems(view: View, namespace: str) -> Iterator[Problem]:
    """Yield one problem for a Zone that nobody publishes or validators may refuse. All its names fail alike."""
    for key, zone in view.zones.items():
        if namespace not in ("", key[0]) or view.chosen not in (None, key):
            continue
        subject, domain = SourceName("Zone", *key), zone["spec"]["domainName"]
        if (role := roles.read_role(zone)) and role["role"] != Role.ACTIVE and "active" not in role:
            advice = f"No cluster is known to publish it. To use this one: {spell_dns('activate', '/'.join(key))}"
            yield Problem(
                subject, domain, "", key, "NoActiveCluster", roles.warn_of_other_group(role) or advice, ZONE_OWNER
            )
        signing = zone_facts.signing(zone)
        fails = signing is not None and signing.state == SigningState.FAILING
        reason = (WarningReason.SIGNING_STALLED if fails else WarningReason.UNSIGNED_FOLLOWER).value
        if text := zone_facts.warnings(zone).get(reason):
            yield Problem(subject, domain, "DS", key, reason, text, ZONE_OWNER)


def _find_limits(view: View, namespace: str, pairs: Sequence[Pair]) -> Iterator[str]:
    reader, kinds = view.around.reader, (kind for kind in KINDS if kind is not CERTIFICATE)
    if unread := ", ".join(kind.name for kind in kinds if reader.listed(kind.group, kind.resource, namespace) is None):
        yield f"Not checked, because you may not list them in {namespace or 'all namespaces'}: {unread}."
    if closed := sorted({record.zone for _, record in pairs if record.is_published} - view.zones.keys()):
        names = ", ".join("/".join(key) for key in closed[:3]) + " and others" * bool(closed[3:])
        yield f"Not checked, because you may not read the Zone: the delegation and signing of {names}."
