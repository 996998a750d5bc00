"""The alerts of a provider: those that every provider has, and its own. The chart's alerts.yaml explains patterns."""

from libdnsapi.api.meta import JsonObject
from tools.providers.package import ProviderPackage
from tools.providers.packaging import Alert

_IDENTITY = "{{ $labels.identity }}"
_SAME_TARGET = "and on (job, instance, namespace, pod)"
_OURS = f"{_SAME_TARGET} dnsapi_process_start_time_seconds"
_OUTCOMES = {"Throttled": "Throttled", "Denied": "AccessDenied", "Unavailable": "Unavailable|UnknownOutcome"}


def alert_group(package: ProviderPackage) -> JsonObject:
    """Return the group of rules. It has the placeholders NAMESPACE, INSTANCE and ALERTS_PAGE. Raises ValueError."""
    common, own = _common(package), package.packaging.alerts
    rules = []
    for name in common | own:
        changes = own.get(name, Alert())
        if changes is not None:
            alert = common.get(name, Alert()).model_copy(update=changes.model_dump(exclude_unset=True))
            rules.append(_rule(name if name.startswith("Dnsapi") else package.row.alert_prefix + name, alert))
    return {"name": f"dnsapi.{package.row.name}", "rules": [*rules]}


def _common(package: ProviderPackage) -> dict[str, Alert]:
    """Return the alerts that every provider has, as far as it serves their metrics."""
    row = package.row
    lease, who, whom = (
        (f"{row.process}-INSTANCE", "{{ $labels.name }}", "its provider")
        if row.has_instances
        else (row.process, row.name, row.title)
    )
    alerts = {
        "Absent": _alert(
            f'absent(leader_election_master_status{{namespace="NAMESPACE",name="{lease}"}}) '
            f'unless on () leader_election_master_status{{namespace="",name="{lease}"}}',
            "5m",
            f"No pod of {who} in {{{{ $labels.namespace }}}} reports metrics: no change reaches {whom}.",
            "critical",
        )
    }
    if package.calls_metric:
        alerts |= _about_calls(package)
    expiry = f"{row.name}_token_expiry_timestamp_seconds"
    if expiry in package.metric_names:
        alerts["TokenExpires"] = _alert(
            f"min by (namespace, identity) ({expiry} {_OURS}) - time() < 604800",
            "1h",
            f"The API token of {_IDENTITY} expires within a week.",
        )
    return alerts


def _about_calls(package: ProviderPackage) -> dict[str, Alert]:
    """Return the alerts about calls. Two of them also fire if many calls fail, although each succeeds at a retry."""
    title = package.row.title
    all_calls = f"sum by (namespace, identity) (rate({package.calls_metric}[10m]) {_OURS})"
    return {
        "Throttled": _alert(
            f"{_state(package, 'Throttled')} or {_rate(package, 'Throttled')} > 0.1",
            "20m",
            f"{title} limits the requests of {_IDENTITY}: changes are late.",
        ),
        "Denied": _alert(_state(package, "Denied"), "15m", f"{title} denies calls of {_IDENTITY}.", "critical"),
        "Unavailable": _alert(
            f"{_state(package, 'Unavailable')} or {_rate(package, 'Unavailable')} / {all_calls} > 0.25",
            "15m",
            f"Many calls of {_IDENTITY} get no response.",
        ),
    }


def _state(package: ProviderPackage, name: str) -> str:
    """Return the identities that have a failure of an alert now.

    The gauges are absent during a retry and a change of leader, so their last value counts until all is programmed.
    """
    labels, outcomes = _selection(package, name)
    gauges = f'{{__name__=~"{package.row.name}_(zone_failing_calls|identity_denied)",{outcomes}}}'
    ours = f"{_SAME_TARGET} last_over_time(dnsapi_process_start_time_seconds[3m])"
    recent = f"last_over_time({gauges}[3m]) unless on (namespace, zone) {package.row.name}_zone_programmed == 1"
    return f"max by ({labels}) (({gauges} or {recent}) {ours})"


def _rate(package: ProviderPackage, name: str) -> str:
    """Return the rate of the calls that count for an alert."""
    labels, outcomes = _selection(package, name)
    return f"sum by ({labels}) (rate({package.calls_metric}{{{outcomes}}}[10m]) {_OURS})"


def _selection(package: ProviderPackage, name: str) -> tuple[str, str]:
    """Return an alert's labels, and the matcher of its outcomes. It keeps the outcome if the summary shows it."""
    own = package.packaging.alerts.get(name) or Alert()
    outcomes = own.outcomes or _OUTCOMES[name]
    labels = "namespace, identity, outcome" if "$labels.outcome" in own.summary else "namespace, identity"
    match = "=~" if "|" in outcomes else "="
    return labels, f'outcome{match}"{outcomes}"'


def _alert(expr: str, wait: str, summary: str, severity: str = "warning") -> Alert:
    return Alert.model_validate({"expr": expr, "for": wait, "summary": summary, "severity": severity})


def _rule(name: str, alert: Alert) -> JsonObject:
    if not (alert.expr and alert.summary):
        raise ValueError(f"the alert {name} needs expr and summary in packaging.yaml")
    return {
        "alert": name,
        "expr": alert.expr,
        **({"for": alert.wait} if alert.wait else {}),
        "labels": {"severity": alert.severity},
        "annotations": {"summary": alert.summary, "runbook_url": f"ALERTS_PAGE#{name.lower()}"},
    }
