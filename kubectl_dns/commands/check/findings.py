"""What `kubectl dns check` finds in an installation. A finding names the page that helps."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims, followers, problems, zone_facts
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.problems import QUOTA_REMEDY
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.diagnosis.view import View, read_view
from kubectl_dns.shared.installation import leaders, providers
from kubectl_dns.shared.installation.finding import SHOWN, Finding, some
from kubectl_dns.shared.problems.finding import find_problems
from kubectl_dns.shared.problems.model import ProblemList
from kubectl_dns.terminal import manual, output
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, SERVER_FAULT, RequestError
from libdnsapi.api._dnssec import SigningState
from libdnsapi.api._waits import WaitCause
from libdnsapi.api.advice import OPERATOR
from libdnsapi.api.names import API_VERSION, GROUP
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.states import CONDITIONS, State, Summary, summarise

KINDS = {"providers", "recordsets", "zoneclasses", "zones", "zoneunits", "zoneunitslices"}
INVALID = 422


def findings(cluster: Cluster, namespace: str, *, ask: bool = False) -> Iterator[Finding]:
    """Check the API, webhook, controllers, identities, Zones and records. Unreadable objects give `unknown`."""
    api = _api(cluster)
    yield api
    if api.result is ExplanationResult.FAIL:
        return
    yield _webhook(cluster, namespace)
    installed = providers.installed(cluster)
    yield from leaders.findings(cluster, namespace, installed)
    yield providers.accounts(cluster, installed)
    yield zones(cluster)
    yield from signing(cluster, namespace)
    yield from following(cluster, namespace)
    yield from protection(cluster, namespace)
    yield from names_in_use(cluster, namespace)
    yield from records(cluster, namespace, ask=ask)


def _api(cluster: Cluster) -> Finding:
    version = cluster.request("GET", "/version").document["gitVersion"]
    try:
        served = {one["name"] for one in cluster.request("GET", f"/apis/{API_VERSION}").document["resources"]}
    except RequestError as error:
        if error.status != NOT_FOUND:
            raise
        served = set()
    if missing := sorted(KINDS - served):
        return Finding(
            "api", ExplanationResult.FAIL, f"these kinds are not installed: {', '.join(missing)}", "how-to/install.md"
        )
    return Finding("api", ExplanationResult.OK, f"Kubernetes {version} serves the kinds of dnsapi")


def _webhook(cluster: Cluster, namespace: str) -> Finding:
    """Check the webhook with a dry run of a ZoneClass whose Provider does not exist. Only the webhook refuses that."""
    provider = {"name": "absent.example", "version": "v1"}
    spec = {"provider": provider, "controllerName": "absent.example/x", "identityRef": {"name": "absent"}}
    spec |= {"parameters": {}, "allowedZones": {"namespaces": {"from": "Same"}}}
    probe = {"apiVersion": API_VERSION, "kind": "ZoneClass", "metadata": {"generateName": "check-"}, "spec": spec}
    path = f"/apis/{API_VERSION}/namespaces/{namespace}/zoneclasses?dryRun=All"
    try:
        cluster.request("POST", path, probe)
    except RequestError as error:
        if error.status == INVALID:
            return Finding("webhook", ExplanationResult.OK, "it answers")
        if error.status >= SERVER_FAULT:
            message = f"the API server cannot reach it: {error.message}"
            return Finding("webhook", ExplanationResult.FAIL, message, manual.WEBHOOK_UNREACHABLE)
        return Finding("webhook", ExplanationResult.UNKNOWN, error.message)
    return Finding(
        "webhook",
        ExplanationResult.FAIL,
        "the API server does not call it, so mistakes are found only after objects are stored",
        "runbooks/DnsapiWebhookAbsent.md",
    )


def zones(cluster: Cluster) -> Finding:
    """Return the finding for all Zones. One that the provider no longer has, or denies access to, is a failure."""
    try:
        found = cluster.list("zones")
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return Finding("zones", ExplanationResult.UNKNOWN, "you may not list zones, or they are not installed")
    lost = [one for one in found if _is_lost(one)]
    others = _ready_zones([one for one in found if not _is_lost(one)])
    if not lost:
        return others
    names = some(["/".join(claims.key_of(one)) for one in lost])
    message = f"the provider does not find the zone of {names}. If it was deleted, none of its names resolve"
    message += "" if others.result is ExplanationResult.OK else f". Of the other Zones, {others.message}"
    namespace, name = claims.key_of(lost[0])
    hint = spell_kubectl("describe", f"zones.{GROUP}", name, "--namespace", namespace)
    return Finding("zones", ExplanationResult.FAIL, message, "reference/missing.md", hint)


def _is_lost(zone: Document) -> bool:
    return zone_facts.is_gone(zone) or _zone_summary(zone).waits_for == WaitCause.UNLISTED_ZONE


def _zone_summary(zone: Document) -> Summary:
    return summarise(zone, CONDITIONS["Zone"])


def _ready_zones(found: Sequence[Document]) -> Finding:
    wrong, held = [one for one in found if _zone_summary(one).state is not State.LIVE], _held(found)
    if not wrong:
        private = sum(map(zone_facts.is_private, found))
        message = f"{len(found)} of {len(found)} are ready" + (f", {private} of them private" if private else "")
        return held or Finding("zones", ExplanationResult.OK, message)
    reasons = {"/".join(claims.key_of(one)): _zone_summary(one).reason for one in wrong}
    named = sorted(reasons, key=lambda name: reasons[name] not in problems.NO_ACCESS)
    message = f"{len(wrong)} of {len(found)} are not ready: {some([f'{one} {reasons[one]}'.rstrip() for one in named])}"
    result = ExplanationResult.FAIL if reasons[named[0]] in problems.NO_ACCESS else ExplanationResult.WAIT
    message += f"; {held.message}" if held else ""
    hint = spell_dns("zones", all_namespaces=True)
    return Finding("zones", result, message, "runbooks/DnsapiZoneNotProgrammed.md", hint)


def signing(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield a finding for each Zone whose chain of trust is broken, or whose signing needs a person."""
    for zone in claims.widest(cluster, "zones", namespace)[0]:
        if (found := zone_facts.signing(zone)) is None:
            continue
        warnings = zone_facts.warnings(zone)
        is_broken = WarningReason.DS_MISMATCH in warnings or found.state == SigningState.FAILING
        if is_broken or WarningReason.SIGNING_STALLED in warnings:
            message = f"{zone_facts.title(zone)}: {warnings.get(WarningReason.DS_MISMATCH, found.message)}"
            result = ExplanationResult.FAIL if is_broken else ExplanationResult.WAIT
            yield Finding("dnssec", result, message, manual.DNSSEC)


def following(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield a finding for each follower."""
    for zone in claims.widest(cluster, "zones", namespace)[0]:
        if found := followers.progress(zone):
            waits = found.is_behind or "message" in found.status
            result = ExplanationResult.WAIT if waits else ExplanationResult.OK
            yield Finding("follower", result, found.as_line(zone), "reference/followers.md" * waits)


def protection(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield a finding if Zones lack protection. That is a choice, so it is no warning."""
    found = [one for one in claims.widest(cluster, "zones", namespace)[0] if not zone_facts.is_protected(one)]
    if names := [
        "/".join(claims.key_of(one)) + " (set it in its pipeline)" * zone_facts.is_managed(one) for one in found
    ]:
        message = f"{output.count(len(names), 'Zone has', 'Zones have')} no spec.protection: {some(names)}"
        yield Finding("protection", ExplanationResult.INFO, message, "reference/protection.md")


def names_in_use(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield a warning for each Zone whose placeholders give away names that others use."""
    for zone in claims.widest(cluster, "zones", namespace)[0]:
        if message := zone_facts.warnings(zone).get(WarningReason.NAMES_IN_USE):
            yield Finding("team-names", ExplanationResult.WAIT, f"{zone_facts.title(zone)}: {message}")


def _held(found: Sequence[Document]) -> Finding | None:
    """Return a warning about Zones that cannot be read, or whose changes or delegation wait for a person."""
    said = _warned(
        found,
        WarningReason.NOT_DELEGATED,
        WarningReason.ZONE_EXPIRES,
        WarningReason.WEBHOOK_UNREACHABLE,
        WarningReason.RECORDS_LEFT_BEHIND,
    )
    for zone in found:
        name = "/".join(claims.key_of(zone))
        if count := zone_facts.held_deletions(zone):
            said.append(f"{name} holds {output.count(count, 'deletion')}")
        if zone_facts.is_paused(zone):
            said.append(f"{name} is paused")
        if _zone_summary(zone).waits_for == WaitCause.COMPARISON:
            said.append(f"{name} cannot be read at its provider")
        if _zone_summary(zone).waits_for == WaitCause.ZONE_FULL:
            said.append(f"{name} is full, so new records wait")
    hint = spell_dns("zones", all_namespaces=True)
    return Finding("zones", ExplanationResult.WAIT, some(said), hint=hint) if said else None


def _warned(found: Iterable[Document], *reasons: WarningReason) -> list[str]:
    pairs = ((zone, reason) for zone in found for reason in zone_facts.warnings(zone) if reason in reasons)
    return [f"{'/'.join(claims.key_of(zone))} has the warning {reason}" for zone, reason in pairs]


def records(cluster: Cluster, namespace: str, *, ask: bool = False) -> Iterator[Finding]:
    """Yield the finding for all records, also those that wait for a restore. Then yield what was not checked."""
    view = read_view(cluster, namespace, None)
    troubles = find_problems(view, "" if view.whole else namespace, () if ask else None)
    found = _record_sets(view, troubles)
    if said := _warned(view.zones.values(), WarningReason.RESTORE_UNFINISHED, WarningReason.RECORD_SETS_MISSING):
        message, hint = f"{some(said)}; {found.message}", spell_dns("restore", dry_run=True)
        found = Finding("records", ExplanationResult.WAIT, message, "how-to/restore.md", hint)
    yield found
    if full := [one for one in troubles.items if one.reason == Reason.QUOTA_EXCEEDED]:
        teams = some(sorted({one.subject.namespace for one in full}))
        message = f"RecordSets of {teams} wait. {full[0].subject}: {full[0].message}"
        yield Finding("quotas", ExplanationResult.WAIT, f"{message} {QUOTA_REMEDY}", "how-to/many-teams.md")
    yield from _find_missing_setup(troubles)
    if troubles.unseen:
        yield Finding("unseen", ExplanationResult.UNKNOWN, " ".join(troubles.unseen))


def _find_missing_setup(troubles: ProblemList) -> Iterator[Finding]:
    """Yield a warning for each step that an operator must take before source objects get their records."""
    names: dict[str, list[str]] = {}
    for problem in troubles.items:
        if problem.record is None and problem.actor == OPERATOR and problem.next_step:
            names.setdefault(problem.next_step, []).append(problem.name)
    for step in [*names][:SHOWN]:
        message = f"not published: {some(sorted(set(names[step])))}. {step}"
        yield Finding("sources", ExplanationResult.WAIT, message, "how-to/sources.md")


def _describe_counted(record_sets: str, left_over: int, unpublished: int) -> str:
    """Name the RecordSets, the records that have lost theirs, and the names that objects ask for in vain."""
    parts = [record_sets]
    if left_over:
        parts.append(output.count(left_over, "left-over record"))
    if unpublished:
        parts.append(output.count(unpublished, "unmet request"))
    *first, last = parts
    return f"{', '.join(first)} and {last}" if first else last


def _record_sets(view: View, troubles: ProblemList) -> Finding:
    """Return the finding for all RecordSets and source objects. It counts the list of `records --problems`."""
    whole, namespace = view.whole, view.namespace
    if not view.around.may_list:
        return Finding("records", ExplanationResult.UNKNOWN, f"you may not list the RecordSets of {namespace}")
    every = [one for _, one in view.pairs if not one.is_copy and (whole or one.owner[0] == namespace)]
    found, left = [one for one in every if not one.unclaimed], [one for one in every if one.unclaimed]
    listed = [one for one in every if one.problem or not one.due_at]  # a delay is normal, and can last for days
    listed = [one for one in listed if one.unclaimed or one.owner not in troubles.excuses]
    states, needing = Counter(one.summary.state for one in listed), len(troubles.items)
    where = "" if whole else f" of {namespace}"
    wrong = [f"{states[state]} {state}" for state in State if states[state] and state is not State.LIVE]
    if not wrong and not needing:
        live = [record for record in found if record.owner not in troubles.excuses]
        result = ExplanationResult.UNKNOWN if troubles.doubts else ExplanationResult.OK
        return Finding("records", result, f"{len(live)} RecordSets{where} are live")
    person = f"{output.count(needing, 'needs', 'need')} attention" if needing else "none needs attention"
    requests = sum(one.record is None and one.subject.kind != "Zone" for one in troubles.items)
    counted = _describe_counted(f"{len(found)} RecordSets{where}", len(left), requests)
    message = f"of {counted}: {'; '.join(filter(None, (', '.join(wrong), person)))}"
    result = ExplanationResult.WAIT if needing or states.keys() - {State.LIVE, State.PASSIVE} else ExplanationResult.OK
    hint = spell_dns("records", problems=True, all_namespaces=whole, namespace="" if whole else namespace)
    return Finding("records", result, message, "how-to/kubectl-dns.md", hint if needing else "")
