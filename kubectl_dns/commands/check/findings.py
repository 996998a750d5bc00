"""What `kubectl dns check` finds in an installation. A finding names the page that helps."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.client.gaps import GapCause
from kubectl_dns.commands.check import private_names
from kubectl_dns.objects import active_passive, followers, problems, reading, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.leases import Lease
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.problems import QUOTA_REMEDY
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.diagnosis.view import View, read_view
from kubectl_dns.shared.installation import kinds, leaders, providers
from kubectl_dns.shared.installation.finding import SHOWN, Finding
from kubectl_dns.shared.problems.finding import find_problems
from kubectl_dns.shared.problems.model import ProblemList
from kubectl_dns.terminal import manual, output
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, SERVER_FAULT, RequestError
from kubectl_dns.terminal.output import join_first
from libdnsapi.api.advice.reasons import OPERATOR
from libdnsapi.api.names import API_VERSION, GROUP
from libdnsapi.api.reasons import Reason, WarningReason
from libdnsapi.api.status.dnssec import SigningState
from libdnsapi.api.status.states import CONDITIONS, State, Summary, summarise
from libdnsapi.api.status.waits import WaitCause

KINDS = {"providers", "recordsets", "zoneclasses", "zones", "zoneunits", "zoneunitslices"}
CLOSING = {"unowned", "left-over"}
"""The findings that end the report. Nothing else shows them, since they are no problem yet."""
INVALID = 422
SILENCE_SECONDS = 4
"""How long all name servers together may leave questions about records unanswered."""
_OPEN_THE_PORT = "If its pods are ready, check that the firewall admits its port (webhook.port, default 9443)"


def findings(cluster: Cluster, namespace: str, *, ask: bool = False) -> Iterator[Finding]:
    """Check the API, webhook, controllers, identities, Zones and records. Unreadable objects give `unknown`."""
    api = _api(cluster)
    yield api
    if api.result is ExplanationResult.FAIL:
        return
    yield _webhook(cluster, namespace)
    installed = providers.installed(cluster)
    with cluster.read_ahead(reading.make_list_path(Lease), *providers.list_account_paths(installed)):
        yield from leaders.findings(cluster, namespace, installed)
        yield providers.accounts(cluster, installed)
    yield zones(cluster)
    yield from signing(cluster, namespace)
    yield from following(cluster, namespace)
    yield from protection(cluster, namespace)
    yield from names_in_use(cluster, namespace)
    yield from open_rules(cluster, namespace)
    yield from missing_quotas(cluster, namespace)
    yield from records(cluster, namespace, ask=ask)


def _api(cluster: Cluster) -> Finding:
    version = kinds.read_server_version(cluster).git_version
    try:
        served = {resource.name for resource in kinds.discover_resources(cluster, API_VERSION)}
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
            return Finding("webhook", ExplanationResult.OK, "it responds")
        if error.status >= SERVER_FAULT:
            message = f"the API server cannot reach it: {error.message}. {_OPEN_THE_PORT}"
            return Finding("webhook", ExplanationResult.FAIL, message, manual.WEBHOOK_UNREACHABLE)
        return Finding("webhook", ExplanationResult.UNKNOWN, error.message)
    return Finding(
        "webhook",
        ExplanationResult.FAIL,
        "the API server does not call it, so mistakes are found only after objects are stored",
        manual.locate_alert("DnsapiWebhookAbsent"),
    )


def zones(cluster: Cluster) -> Finding:
    """Return the finding for all Zones. One that the provider no longer has, or denies access to, is a failure."""
    try:
        found = reading.list_objects(cluster, Zone)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        message = f"{GapCause.of_error(error)} list zones, or they are not installed"
        return Finding("zones", ExplanationResult.UNKNOWN, message)
    lost = [zone for zone in found if _is_lost(zone)]
    others = _check_readiness([zone for zone in found if not _is_lost(zone)])
    if not lost:
        return others
    names = join_first([str(zone.key) for zone in lost])
    message = f"the provider does not find the zone of {names}. If it was deleted, none of its names resolve"
    if others.result is not ExplanationResult.OK:
        message += f". Of the other Zones, {others.message}"
    namespace, name = lost[0].key
    hint = spell_kubectl("describe", f"zones.{GROUP}", name, "--namespace", namespace)
    return Finding("zones", ExplanationResult.FAIL, message, manual.ZONE_MISSING, hint)


def _is_lost(zone: Zone) -> bool:
    return zone_facts.is_gone(zone) or _zone_summary(zone).waits_for == WaitCause.UNLISTED_ZONE


def _zone_summary(zone: Zone) -> Summary:
    return summarise(zone.document, CONDITIONS["Zone"])


def _check_readiness(found: Sequence[Zone]) -> Finding:
    wrong = [zone for zone in found if _zone_summary(zone).state is not State.LIVE]
    held = _held(found)
    if not wrong:
        message = f"{len(found)} of {len(found)} are ready"
        if private := sum(map(zone_facts.is_private, found)):
            message += f", {private} of them private"
        return held or Finding("zones", ExplanationResult.OK, message)

    # The Zones without access come first, because they make this a failure.
    reasons = {zone.key: _zone_summary(zone).reason for zone in wrong}
    keys = sorted(reasons, key=lambda key: reasons[key] not in problems.NO_ACCESS)
    result = ExplanationResult.FAIL if reasons[keys[0]] in problems.NO_ACCESS else ExplanationResult.WAIT
    named = join_first([f"{key} {reasons[key]}".rstrip() for key in keys])
    message = f"{len(wrong)} of {len(found)} are not ready: {named}"
    if held:
        message += f"; {held.message}"
    hint = spell_dns("zones", all_namespaces=True)
    return Finding("zones", result, message, manual.locate_alert("DnsapiZoneNotProgrammed"), hint)


def signing(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield a finding for each Zone whose chain of trust is broken, or whose signing needs a person."""
    for zone in reading.list_visible(cluster, Zone, namespace):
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
    for zone in reading.list_visible(cluster, Zone, namespace):
        progress = followers.progress(zone)
        if progress is None:
            continue
        has_message = progress.status is not None and progress.status.message is not None
        if progress.is_behind or has_message:
            yield Finding("follower", ExplanationResult.WAIT, progress.as_line(zone), "how-to/followers.md")
        else:
            yield Finding("follower", ExplanationResult.OK, progress.as_line(zone))


def protection(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield a finding if Zones lack protection. That is a choice, so it is no warning."""
    names = []
    for zone in reading.list_visible(cluster, Zone, namespace):
        if not zone_facts.is_protected(zone):
            names.append(f"{zone.key} (set it in its pipeline)" if zone_facts.is_managed(zone) else str(zone.key))
    if names:
        message = f"{output.count(len(names), 'Zone has', 'Zones have')} no spec.protection: {join_first(names)}"
        yield Finding("protection", ExplanationResult.INFO, message, "how-to/deletions.md")


def names_in_use(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield a warning for each Zone whose placeholders give away names that others use."""
    for zone in reading.list_visible(cluster, Zone, namespace):
        if message := zone_facts.warnings(zone).get(WarningReason.NAMES_IN_USE):
            yield Finding("team-names", ExplanationResult.WAIT, f"{zone_facts.title(zone)}: {message}")


def open_rules(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield a warning for each Zone whose rules give all namespaces power over each other's names."""
    from libdnsapi.rules.access.open_rules import warn_of_open_rules  # noqa: PLC0415 — slow imports that --pre does not need

    for zone in reading.list_visible(cluster, Zone, namespace):
        for warning in warn_of_open_rules(zone.spec):
            message = f"{zone_facts.title(zone)}: {warning}"
            if zone_facts.is_managed(zone):
                message += " This rule comes from its pipeline's spec.allowedNamespaces and spec.allowedRecords."
            yield Finding("team-rules", ExplanationResult.WAIT, message, "how-to/many-teams.md")


def missing_quotas(cluster: Cluster, namespace: str) -> Iterator[Finding]:
    """Yield a finding if every namespace may fill a Zone. That can be a choice, so it is no warning."""
    from libdnsapi.rules.access.open_rules import lacks_quota  # noqa: PLC0415 — slow imports that --pre does not need

    names = []
    for zone in reading.list_visible(cluster, Zone, namespace):
        if lacks_quota(zone.spec):
            names.append(f"{zone.key} (set it in its pipeline)" if zone_facts.is_managed(zone) else str(zone.key))
    if names:
        message = f"no quota limits a team, so one can fill the zone. Add spec.quotas to {join_first(names)}"
        yield Finding("no-quota", ExplanationResult.INFO, message, "how-to/quotas.md")


def _held(found: Sequence[Zone]) -> Finding | None:
    """Return a warning about Zones that cannot be read, or whose changes or delegation wait for a person."""
    remarks = _warned(
        found,
        WarningReason.DISPLACED,
        WarningReason.NOT_DELEGATED,
        WarningReason.ZONE_EXPIRES,
        WarningReason.OTHER_CLUSTER_ACTIVE,
        WarningReason.WEBHOOK_UNREACHABLE,
        WarningReason.RECORDS_LEFT_BEHIND,
    )
    for zone in found:
        name = str(zone.key)
        if count := zone_facts.held_deletions(zone):
            remarks.append(f"{name} holds {output.count(count, 'deletion')}{zone_facts.why_held(zone)}")
        if zone_facts.is_paused(zone):
            remarks.append(f"{name} is paused")
        if _zone_summary(zone).waits_for == WaitCause.COMPARISON:
            remarks.append(f"{name} cannot be read at its provider")
        if _zone_summary(zone).waits_for == WaitCause.ZONE_FULL:
            remarks.append(f"{name} is full, so new records wait")
        if problem := zone_facts.warnings(zone).get(WarningReason.NOT_REBUILDABLE):
            remarks.append(f"{name} has the warning {WarningReason.NOT_REBUILDABLE}: {problem.removesuffix('.')}")
    hint = spell_dns("zones", all_namespaces=True)
    return Finding("zones", ExplanationResult.WAIT, join_first(remarks), hint=hint) if remarks else None


def _warned(found: Iterable[Zone], *reasons: WarningReason) -> list[str]:
    remarks = []
    for zone in found:
        remarks += [f"{zone.key} has the warning {reason}" for reason in zone_facts.warnings(zone) if reason in reasons]
    return remarks


def records(cluster: Cluster, namespace: str, *, ask: bool = False) -> Iterator[Finding]:
    """Yield the finding for all records, also those that wait for a restore. Then yield what was not checked."""
    view = read_view(cluster, namespace, None)
    scope = "" if view.whole else namespace
    troubles = _find_problems(view, scope, ask=ask)
    found = _sum_up_records(view, troubles)
    if remarks := _warned(view.zones.values(), WarningReason.RESTORE_UNFINISHED, WarningReason.RECORD_SETS_MISSING):
        message = f"{join_first(remarks)}; {found.message}"
        hint = spell_dns("restore", dry_run=True)
        found = Finding("records", ExplanationResult.WAIT, message, "how-to/restore.md", hint)
    yield found
    if displaced := [problem for problem in troubles.items if problem.reason == WarningReason.DISPLACED]:
        message = f"{join_first([str(problem.zone) for problem in displaced])}: {displaced[0].message}"
        yield Finding("displaced", ExplanationResult.FAIL, message, manual.locate_alert("DnsapiClusterDisplaced"))
    if full := [problem for problem in troubles.items if problem.reason == Reason.QUOTA_EXCEEDED]:
        teams = join_first(sorted({problem.subject.namespace for problem in full}))
        message = f"RecordSets of {teams} wait. {full[0].subject}: {full[0].message}"
        yield Finding("quotas", ExplanationResult.WAIT, f"{message} {QUOTA_REMEDY}", "how-to/quotas.md")
    yield from _find_missing_setup(troubles)
    if troubles.unseen:
        yield Finding("unseen", ExplanationResult.UNKNOWN, " ".join(troubles.unseen))
    if unowned := troubles.describe_unowned():
        yield Finding("unowned", ExplanationResult.INFO, unowned)
    if left_over := active_passive.describe_left_overs(troubles.left_over):
        yield Finding("left-over", ExplanationResult.INFO, left_over)
    yield from private_names.findings(view.pairs)


def _find_problems(view: View, namespace: str, *, ask: bool) -> ProblemList:
    if not ask:
        return find_problems(view, namespace)
    from kubectl_dns.shared.diagnosis.dns_queries import limit_silence  # noqa: PLC0415 — slow imports that --no-dns does not need

    with limit_silence(SILENCE_SECONDS):
        return find_problems(view, namespace, ())


def _find_missing_setup(troubles: ProblemList) -> Iterator[Finding]:
    """Yield a warning for each step that an operator must take before source objects get their records."""
    names: dict[str, list[str]] = {}
    for problem in troubles.items:
        if problem.record is None and problem.actor == OPERATOR and problem.next_step:
            names.setdefault(problem.next_step, []).append(problem.name)
    for step in [*names][:SHOWN]:
        message = f"not published: {join_first(sorted(set(names[step])))}. {step}"
        yield Finding("sources", ExplanationResult.WAIT, message, "how-to/sources.md")


def _sum_up_records(view: View, troubles: ProblemList) -> Finding:
    """Return the finding for all RecordSets and source objects. It counts the list of `records --problems`."""
    if cause := view.context.record_set_gap:
        return Finding("records", ExplanationResult.UNKNOWN, f"{cause} list the RecordSets of {view.namespace}")
    originals = _list_originals(view)
    where = "" if view.whole else f" of {view.namespace}"

    states = _count_states_other_than_live(originals, troubles)
    if not states and not troubles.items:
        live = sum(not record.unclaimed and record.owner not in troubles.excuses for record in originals)
        result = ExplanationResult.UNKNOWN if troubles.doubts else ExplanationResult.OK
        return Finding("records", result, f"{live} RecordSets{where} are live")

    message = f"of {_describe_counted(originals, where, troubles)}: "
    if states:
        message += ", ".join(f"{number} {state}" for state, number in states.items()) + "; "
    if not troubles.items:
        result = ExplanationResult.OK if states.keys() == {State.PASSIVE} else ExplanationResult.WAIT
        return Finding("records", result, f"{message}none needs attention", "how-to/kubectl-dns.md")

    message += f"{output.count(len(troubles.items), 'needs', 'need')} attention"
    namespace = "" if view.whole else view.namespace
    hint = spell_dns("records", problems=True, all_namespaces=view.whole, namespace=namespace)
    return Finding("records", ExplanationResult.WAIT, message, "how-to/kubectl-dns.md", hint)


def _list_originals(view: View) -> list[ClaimedRecord]:
    """Return the records without the followers' copies. A team counts only its own."""
    originals = [record for _, record in view.pairs if not record.is_copy]
    if view.whole:
        return originals
    return [record for record in originals if record.owner.namespace == view.namespace]


def _count_states_other_than_live(records: Sequence[ClaimedRecord], troubles: ProblemList) -> dict[State, int]:
    """Return how many records have each state, in the order of `State`."""
    counts = Counter[State]()
    for record in records:
        if record.due_at and not record.problem:
            continue  # a delay is normal, and can last for days
        if record.unclaimed or record.owner not in troubles.excuses:
            counts[record.summary.state] += 1
    return {state: counts[state] for state in State if counts[state] and state is not State.LIVE}


def _describe_counted(records: Sequence[ClaimedRecord], where: str, troubles: ProblemList) -> str:
    """Name the RecordSets, the records that have lost theirs, and the names that objects ask for in vain."""
    left_over = sum(bool(record.unclaimed) for record in records)
    unmet = sum(problem.record is None and problem.subject.kind != "Zone" for problem in troubles.items)
    parts = [f"{len(records) - left_over} RecordSets{where}"]
    if left_over:
        parts.append(output.count(left_over, "left-over record"))
    if unmet:
        parts.append(output.count(unmet, "unmet request"))
    *first, last = parts
    return f"{', '.join(first)} and {last}" if first else last
