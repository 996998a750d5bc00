"""What each alert is for, as series that Prometheus might hold: with which it fires, and with which it must not."""

from dataclasses import dataclass, field

from libdnsapi.api.provider_table import BUILT_IN
from tests.charts.values import NEEDED, workload

Series = dict[str, str]
"""Values by series, in promtool's notation: `0+1x60` grows by one a minute, `_x30 1x30` is born after half an hour."""
HERE = 'namespace="dns-system"'
BY_POD = f'{HERE},pod="dnsapi-core-1"'


@dataclass(frozen=True)
class Case:
    """One alert: the series that make it fire, at a minute, with labels and summary; and those that leave it silent."""

    fires: Series
    minute: int
    labels: dict[str, str]
    summary: str
    silent: Series = field(default_factory=dict)


def buckets(metric: str, labels: str, slow: bool) -> Series:
    """Return a histogram of one observation a second, slow ones above its last bound but one, or all in the first."""
    bounds = ("0.1", "0.25", "1", "10", "60", "300", "+Inf")
    return {
        f'{metric}_bucket{{{labels},le="{bound}"}}': "0+0x90" if slow and bound not in {"300", "+Inf"} else "0+60x90"
        for bound in bounds
    }


def calls(outcome: str, values: str) -> Series:
    """Return calls of one identity."""
    labels = f'{HERE},pod="dnsapi-route53-1",action="GetChange",identity="team/main",outcome="{outcome}"'
    return {f"route53_api_calls_total{{{labels}}}": values}


def _cloudflare(outcome: str, values: str) -> Series:
    labels = f'{HERE},pod="dnsapi-cloudflare-1",action="ListRecords",identity="team/main",outcome="{outcome}"'
    return {f"cloudflare_api_calls_total{{{labels}}}": values}


def _google(outcome: str, values: str) -> Series:
    labels = f'{HERE},pod="dnsapi-google-1",action="CreateChange",identity="team/main",outcome="{outcome}"'
    return {f"google_api_calls_total{{{labels}}}": values}


def _requests(outcome: str, values: str) -> Series:
    """Return requests of one identity to its DNS server."""
    labels = f'{HERE},pod="dnsapi-rfc2136-1",action="Query",identity="team/main",outcome="{outcome}"'
    return {f"rfc2136_requests_total{{{labels}}}": values}


def _azure(outcome: str, values: str) -> Series:
    labels = f'{HERE},pod="dnsapi-azure-1",action="PutRecordSet",identity="team/main",outcome="{outcome}"'
    return {f"azure_api_calls_total{{{labels}}}": values}


def _bridge(outcome: str, values: str) -> Series:
    labels = f'{HERE},pod="dnsapi-bridge-home-1",action="ApplyChanges",identity="team/main",outcome="{outcome}"'
    return {f"bridge_api_calls_total{{{labels}}}": values}


def failing_calls(provider: str, outcome: str, values: str = "1x90") -> Series:
    """Return a zone whose calls wait for another try."""
    labels = f'{HERE},pod="dnsapi-{provider}-1",zone="team/example",identity="team/main",outcome="{outcome}"'
    return {f"{provider}_zone_failing_calls{{{labels}}}": values}


def _failing_objects(error: str, values: str) -> Series:
    return {f'dnsapi_controller_failing_objects{{{BY_POD},controller="zone",error="{error}"}}': values}


def _problem(reason: str, team: str = "", values: str = "1x90") -> Series:
    return {f'route53_zone_problems{{{HERE},zone="team/example",reason="{reason}",team="{team}"}}': values}


def _leader(name: str, pod: str, values: str) -> Series:
    return {f'leader_election_master_status{{{HERE},name="dnsapi-{name}",pod="{pod}"}}': values}


def discoveries(pod: str, values: str) -> Series:
    """Return the API server's discovery requests to one pod of the solver."""
    return {f'dnsapi_acme_requests_total{{{HERE},pod="{pod}",action="Discovery"}}': values}


def of_component(component: str, values: str, namespace: str = "dns-system") -> Series:
    """Return the series by which a component is seen, of a pod that does not lead where it has the value nought."""
    if component == "webhook":
        return {f'dnsapi_webhook_certificate_days_left{{namespace="{namespace}",pod="w"}}': values}
    return {f'leader_election_master_status{{namespace="{namespace}",name="{workload(component)}",pod="a"}}': values}


def others_of(component: str) -> Series:
    """Return the series by which all other components are seen."""
    return {name: values for one in ABSENT if one != component for name, values in of_component(one, "1x90").items()}


ABSENT = {
    "core": ("core", "Zones and RecordSets are not processed"),
    **{row.name: (row.name, f"no change reaches {row.title}") for row in BUILT_IN},
    **{one: (workload(one), "no change reaches its provider") for one in NEEDED},
    "webhook": ("the webhook", "nobody can create or change Zones and RecordSets"),
    "sources": ("the sources", "records do not follow routes, Services and Ingresses"),
}
"""By component: who is absent, and what comes of it."""

_ZONE = f'{HERE},zone="team/example"'
_IDENTITY = {"namespace": "dns-system", "identity": "team/main"}
_IN_ZONE = {"namespace": "dns-system", "zone": "team/example"}
_CONTROLLER = {"namespace": "dns-system", "controller": "zone"}

CASES: dict[str, Case] = {
    "DnsapiNoLeader": Case(
        _leader("core", "a", "1x10 0x90") | _leader("core", "b", "0x100"),
        20,
        {"namespace": "dns-system", "name": "dnsapi-core"},
        "No pod leads dnsapi-core: changes are not processed.",
        _leader("core", "a", "1x10 0x90") | _leader("core", "b", "0x10 1x90"),
    ),
    "DnsapiTwoLeaders": Case(
        _leader("core", "a", "1x90") | _leader("core", "b", "1x90"),
        20,
        {"namespace": "dns-system", "name": "dnsapi-core"},
        "More than one pod leads dnsapi-core.",
        _leader("core", "a", "1x90") | _leader("core", "b", "0x90") | _leader("route53", "a", "1x90"),
    ),
    "DnsapiTwoInstallations": Case(
        of_component("core", "1x90") | of_component("core", "1x90", namespace="dns-elsewhere"),
        20,
        {"name": "dnsapi-core"},
        "dnsapi-core runs in 2 namespaces and writes the same objects.",
        of_component("core", "1x90")
        | of_component("core", "0x90", namespace="dns-elsewhere")
        | of_component("sources", "1x90", namespace="dns-elsewhere")
        | of_component("route53", "1x90")
        | of_component("route53", "1x90", namespace="dns-elsewhere")
        | {'leader_election_master_status{cluster="two",namespace="a",name="dnsapi-core",pod="a"}': "1x90"},
    ),
    "DnsapiPodRestarts": Case(
        {f"dnsapi_process_start_time_seconds{{{BY_POD}}}": "100 stale _x4 500 stale _x4 900 stale _x4 1300 stale _x90"},
        20,
        {"namespace": "dns-system", "pod": "dnsapi-core-1"},
        "dnsapi-core-1 restarted 3 times in half an hour.",
        {
            f"dnsapi_process_start_time_seconds{{{BY_POD}}}": "100x5 500x90",
            f'dnsapi_process_start_time_seconds{{{HERE},pod="dnsapi-core-2"}}': "_x8 700x90",
        },
    ),
    "DnsapiReconcileErrors": Case(
        {
            f'controller_runtime_reconcile_errors_total{{{BY_POD},controller="zone"}}': "0+1x90",
            f'controller_runtime_reconcile_total{{{BY_POD},controller="zone",result="error"}}': "0+1x90",
            f'controller_runtime_reconcile_total{{{BY_POD},controller="zone",result="success"}}': "0+3x90",
        },
        40,
        _CONTROLLER,
        "Reconciles of zone keep failing.",
        {
            f'controller_runtime_reconcile_errors_total{{{BY_POD},controller="zone"}}': "0+1x90",
            f'controller_runtime_reconcile_total{{{BY_POD},controller="zone",result="error"}}': "0+1x90",
            f'controller_runtime_reconcile_total{{{BY_POD},controller="zone",result="success"}}': "0+9x90",
        },
    ),
    "DnsapiTerminalErrors": Case(
        _failing_objects("terminal", "0x10 1x80"),
        85,
        _CONTROLLER,
        "zone has objects with errors that a retry cannot solve.",
        _failing_objects("terminal", "1x80 0x10") | _failing_objects("retried", "1x90"),
    ),
    "DnsapiQueueSlow": Case(
        buckets("workqueue_queue_duration_seconds", f'{BY_POD},controller="zone",name="zone"', slow=True),
        40,
        _CONTROLLER,
        "Changes wait 4m 48s until zone processes them.",
        buckets("workqueue_queue_duration_seconds", f'{BY_POD},controller="zone",name="zone"', slow=False),
    ),
    "DnsapiWorkerStuck": Case(
        {f'workqueue_longest_running_processor_seconds{{{BY_POD},controller="zone",name="zone"}}': "0+60x90"},
        20,
        _CONTROLLER,
        "zone has processed one object for 20m 0s.",
        {f'workqueue_longest_running_processor_seconds{{{BY_POD},controller="zone",name="zone"}}': "0 300 0 599x90"},
    ),
    "DnsapiWatchStuck": Case(
        {f'dnsapi_informer_last_event_age_seconds{{{BY_POD},resource="zones"}}': "0+60x90"},
        15,
        {"namespace": "dns-system", "pod": "dnsapi-core-1", "resource": "zones"},
        "dnsapi-core-1 has received no changes of zones for 15m 0s.",
        {f'dnsapi_informer_last_event_age_seconds{{{BY_POD},resource="zones"}}': "0 300 0 360 420x90"},
    ),
    "DnsapiUndecodableObjects": Case(
        {f'dnsapi_informer_unfit_objects{{{BY_POD},resource="zones"}}': "2x90"},
        80,
        {"namespace": "dns-system", "resource": "zones"},
        "2 objects of zones cannot be read and are ignored.",
        {f'dnsapi_informer_unfit_objects{{{BY_POD},resource="zones"}}': "0x70 1x3 0x90"},
    ),
    "DnsapiRoute53Throttled": Case(
        calls("Throttled", "0+20x90") | calls("Success", "0+300x90"),
        45,
        _IDENTITY,
        "Route 53 limits the requests of team/main: changes are late.",
        calls("Throttled", "0+1x90") | calls("Success", "0+300x90"),
    ),
    "DnsapiRoute53Denied": Case(
        failing_calls("route53", "AccessDenied"),
        40,
        {**_IDENTITY, "outcome": "AccessDenied"},
        "AWS refuses calls of team/main (AccessDenied): its zones do not change.",
        failing_calls("route53", "AccessDenied", "1x35 stale") | calls("AccessDenied", "0+1x35 35x55"),
    ),
    "DnsapiRoute53Unavailable": Case(
        calls("Unavailable", "0+6x90") | calls("Success", "0+6x90"),
        40,
        _IDENTITY,
        "Many calls of team/main get no response.",
        calls("Unavailable", "0+1x90") | calls("Success", "0+9x90"),
    ),
    "DnsapiRoute53LimitReached": Case(
        failing_calls("route53", "LimitExceeded"),
        40,
        _IDENTITY,
        "An AWS quota of team/main is used up.",
        failing_calls("route53", "LimitExceeded", "1x35 stale") | calls("LimitExceeded", "0x30 1x60"),
    ),
    "DnsapiRoute53BudgetShort": Case(
        buckets("route53_budget_wait_seconds", f'{HERE},budget="team/main",priority="user"', slow=True),
        40,
        {"namespace": "dns-system", "budget": "team/main"},
        "Changes wait 4m 48s because of the request rate of team/main.",
        buckets("route53_budget_wait_seconds", f'{HERE},budget="team/main",priority="drift"', slow=True),
    ),
    "DnsapiRfc2136Denied": Case(
        failing_calls("rfc2136", "AccessDenied"),
        40,
        _IDENTITY,
        "The DNS server of team/main refuses its TSIG key or its updates: changes wait.",
        _requests("AccessDenied", "5x90") | _requests("REFUSED", "0+1x90"),
    ),
    "DnsapiRfc2136Unavailable": Case(
        _requests("Unavailable", "0+1x90") | _requests("Success", "0+1x90"),
        40,
        _IDENTITY,
        "Many requests to the DNS server of team/main fail.",
        _requests("Unavailable", "0+1x90") | _requests("Success", "0+9x90"),
    ),
    "DnsapiZoneMissing": Case(
        _problem("ZoneMissing"),
        2,
        _IN_ZONE,
        "The provider no longer has the zone of team/example: none of its names resolve there. "
        "Run `kubectl dns check`, and follow the Zone's message to create it again.",
        _problem("ExternalResourceNotFound"),
    ),
    "DnsapiBridgeZoneMissing": Case(
        {f'bridge_unlisted_zones{{{HERE},identity="team/main"}}': "1x90"},
        2,
        _IDENTITY,
        "The webhook provider lists no records for a zone of team/main. If the zone was deleted, none of its names "
        "resolve. Run `kubectl dns check`, then create the zone and its witness again.",
        {f'bridge_unlisted_zones{{{HERE},identity="team/main"}}': "0 1 0x90"},
    ),
    "DnsapiZoneFailing": Case(
        _problem("ProviderAccessDenied"),
        10,
        {**_IN_ZONE, "reason": "ProviderAccessDenied"},
        "The Zone team/example has the problem ProviderAccessDenied: its changes may wait. "
        "Run `kubectl dns zones --all-namespaces`, and follow the Zone's message.",
        _problem("ProviderConflict", "shop") | _problem("ProviderUnavailable", values="_x7 1x3"),
    ),
    "DnsapiRecordSetsFailing": Case(
        _problem("ProviderConflict", "shop"),
        10,
        {**_IN_ZONE, "team": "shop", "reason": "ProviderConflict"},
        "RecordSets of shop in team/example are not published as declared (ProviderConflict). "
        "Run `kubectl dns records --problems --namespace shop`.",
        _problem("ProviderConflict") | _problem("ProviderConflict", "shop", "1x3 stale"),
    ),
    "DnsapiQuotaReached": Case(
        _problem("QuotaReached", "shop"),
        10,
        {**_IN_ZONE, "team": "shop"},
        "The provider refuses records of shop in team/example, because a quota is used up. "
        "Have the quota raised, or delete records that are not needed.",
        _problem("ProviderInvalidRequest", "shop"),
    ),
    "DnsapiClusterDisplaced": Case(
        _problem("Displaced"),
        10,
        _IN_ZONE,
        "Another cluster with this one's name has taken over team/example: its names may lead there. "
        "To take them back, run `kubectl dns activate` here.",
        _problem("Displaced", values="1 stale"),
    ),
    "DnsapiRestoreUnfinished": Case(
        _problem("RestoreUnfinished"),
        10,
        _IN_ZONE,
        "The restore of team/example is unfinished: its changes wait. "
        "Apply today's manifests, then run `kubectl dns restore`.",
        _problem("RestoreUnfinished", values="1x3 stale"),
    ),
    "DnsapiDeletionsHeld": Case(
        {f"route53_zone_held_deletions{{{_ZONE}}}": "0x10 1x90"},
        20,
        _IN_ZONE,
        "Deletions in team/example are held, for example because they are unusually many or the Zone's namespace is "
        "being deleted. To delete the records, run `kubectl dns confirm`, with `--only` for single namespaces. To keep "
        "them, run `kubectl dns keep`.",
        {f"route53_zone_held_deletions{{{_ZONE}}}": "0x16 1x3 0x90"},
    ),
    "DnsapiDnssecBroken": Case(
        {f"route53_zone_dnssec_broken{{{_ZONE}}}": "0x10 1x90"},
        15,
        _IN_ZONE,
        "Resolvers may refuse the zone team/example: its signing fails, or its DS fits no key.",
        {f"route53_zone_dnssec_broken{{{_ZONE}}}": "0x14 1 0x90"},
    ),
    "DnsapiFollowerBehind": Case(
        {f"dnsapi_follower_behind_seconds{{{_ZONE}}}": "0+60x90"},
        11,
        _IN_ZONE,
        "The Zone team/example has been behind its leader for more than ten minutes: their answers may differ. "
        "Its status.following says why.",
        {f"dnsapi_follower_behind_seconds{{{_ZONE}}}": "2 2 2+60x9"},
    ),
    "DnsapiCopyOutdated": Case(
        {f'dnsapi_follower_outdated_copy{{{_ZONE},record="www A"}}': "_x5 1"},
        5,
        {**_IN_ZONE, "record": "www A"},
        "The follower team/example still answers with the old content of www A: an edit cannot be copied. "
        "Keep the old target running, and follow the warning NotCopied of the RecordSet.",
        {f'dnsapi_follower_outdated_copy{{{_ZONE},record="www A"}}': "1x3 stale"},
    ),
    "DnsapiZonePaused": Case(
        {f"route53_zone_paused{{{_ZONE}}}": "0x10 1x800"},
        740,
        _IN_ZONE,
        "The zone team/example has been paused for twelve hours: its changes wait.",
        {f"route53_zone_paused{{{_ZONE}}}": "0x10 1x600 0 1x200"},
    ),
    "DnsapiZoneNotProgrammed": Case(
        {f"route53_zone_programmed{{{_ZONE}}}": "1x10 0x90"} | _problem("ProviderConflict", "shop"),
        80,
        _IN_ZONE,
        "The zone team/example or one of its records has had a problem for an hour.",
        {f"route53_zone_programmed{{{_ZONE}}}": "1x10 0x50 1 0x90"} | _problem("ProviderConflict", "shop"),
    ),
    "DnsapiZoneServedTwice": Case(
        {
            f'route53_zone_programmed{{{_ZONE},pod="a"}}': "1x90",
            'route53_zone_programmed{namespace="dns-elsewhere",zone="team/example",pod="a"}': "0x90",
        },
        30,
        {"zone": "team/example"},
        "Controllers in 2 namespaces manage the zone team/example.",
        {
            f'route53_zone_programmed{{{_ZONE},pod="a"}}': "1x90",
            f'route53_zone_programmed{{{_ZONE},pod="b"}}': "1x90",
            'route53_zone_programmed{namespace="dns-elsewhere",zone="team/other",pod="a"}': "1x90",
        },
    ),
    "DnsapiChangePendingLong": Case(
        {f"route53_zone_pending_change_age_seconds{{{_ZONE}}}": "0+60x90"},
        30,
        _IN_ZONE,
        "Route 53 has not published a change in team/example for 30m 0s.",
        {f"route53_zone_pending_change_age_seconds{{{_ZONE}}}": "0+60x14 0x90"},
    ),
    "DnsapiDrift": Case(
        {f"route53_drift_total{{{_ZONE}}}": "0x30 20x60"},
        40,
        _IN_ZONE,
        "Somebody else changes records of team/example at the provider.",
        {f"route53_drift_total{{{_ZONE}}}": "0x30 2x60"},
    ),
    **{
        f"Dnsapi{component.title()}Absent": Case(
            {**others_of(component), **of_component(component, "1x90", namespace="dns-elsewhere")},
            10,
            {"namespace": "dns-system"} | ({} if component == "webhook" else {"name": workload(component)}),
            f"No pod of {who} in dns-system reports metrics: {effect}.",
            {**others_of(component), **of_component(component, "0x90")},
        )
        for component, (who, effect) in ABSENT.items()
    },
    "DnsapiBridgeUnavailable": Case(
        _bridge("BatchRefused", "0+3x90") | _bridge("Unavailable", "0+3x90") | _bridge("Success", "0+6x90"),
        40,
        _IDENTITY,
        "Calls to the webhook provider of team/main keep failing.",
        _bridge("BatchRefused", "0+1x90") | _bridge("Success", "0+9x90"),
    ),
    "DnsapiGoogleThrottled": Case(
        _google("Throttled", "0+12x90"),
        40,
        _IDENTITY,
        "Google Cloud DNS limits the requests of team/main: changes are late.",
        _google("Throttled", "0+1x90"),
    ),
    "DnsapiGoogleDenied": Case(
        failing_calls("google", "AccessDenied"),
        40,
        _IDENTITY,
        "Google Cloud DNS denies calls of team/main.",
        _google("TokenReplaced", "0+1x90") | _google("Success", "0+60x90"),
    ),
    "DnsapiGoogleUnavailable": Case(
        _google("UnknownOutcome", "0+6x90") | _google("Success", "0+6x90"),
        40,
        _IDENTITY,
        "Many calls of team/main get no response.",
        _google("Unavailable", "0+1x90") | _google("Success", "0+9x90"),
    ),
    "DnsapiCloudflareThrottled": Case(
        _cloudflare("Throttled", "0x30 5x60"),
        40,
        _IDENTITY,
        "Cloudflare keeps refusing calls of team/main: there are too many.",
        _cloudflare("Throttled", "0x30 1x60"),
    ),
    "DnsapiCloudflareDenied": Case(
        {f'cloudflare_identity_denied{{{HERE},identity="team/main",outcome="AccessDenied"}}': "1x90"},
        40,
        _IDENTITY,
        "Cloudflare denies calls of team/main.",
        _cloudflare("AccessDenied", "0 1 2 3x90") | _cloudflare("Success", "0+60x90"),
    ),
    "DnsapiCloudflareUnavailable": Case(
        _cloudflare("UnknownOutcome", "0+6x90") | _cloudflare("Success", "0+6x90"),
        40,
        _IDENTITY,
        "Many calls of team/main get no response.",
        _cloudflare("Unavailable", "0+1x90") | _cloudflare("Success", "0+9x90"),
    ),
    "DnsapiCloudflareTokenExpires": Case(
        {f'cloudflare_token_expiry_timestamp_seconds{{{HERE},identity="team/main"}}': "600000x90"},
        80,
        _IDENTITY,
        "The API token of team/main expires within a week.",
        {f'cloudflare_token_expiry_timestamp_seconds{{{HERE},identity="team/main"}}': "700000x90"},
    ),
    "DnsapiAzureThrottled": Case(
        _azure("Throttled", "0+12x90"),
        40,
        _IDENTITY,
        "Azure limits the requests of team/main: changes are late.",
        _azure("Throttled", "0+1x90"),
    ),
    "DnsapiAzureDenied": Case(
        failing_calls("azure", "AccessDenied"),
        40,
        _IDENTITY,
        "Azure denies calls of team/main.",
        _azure("TokenReplaced", "0+1x90") | _azure("Success", "0+60x90"),
    ),
    "DnsapiAzureUnavailable": Case(
        _azure("UnknownOutcome", "0+6x90") | _azure("Success", "0+6x90"),
        40,
        _IDENTITY,
        "Many calls of team/main get no response.",
        _azure("Unavailable", "0+1x90") | _azure("Success", "0+9x90"),
    ),
    "DnsapiWebhookCertificateExpires": Case(
        {
            f'dnsapi_webhook_certificate_days_left{{{HERE},pod="a"}}': "80x90",
            f'dnsapi_webhook_certificate_days_left{{{HERE},pod="b"}}': "5x90",
        },
        80,
        {"namespace": "dns-system"},
        "The webhook's certificate expires in 5 days and was not renewed.",
        {f"dnsapi_webhook_certificate_days_left{{{HERE}}}": "8x90"},
    ),
    "DnsapiWebhookUnreachable": Case(
        {f"dnsapi_webhook_unreachable{{{BY_POD}}}": "1x90"},
        3,
        {"namespace": "dns-system"},
        "The API server cannot call the webhook of dnsapi: nobody can create, change or rescue a RecordSet. "
        "Run `kubectl dns check` for the error, repair the webhook, then apply refused manifests again.",
        {f"dnsapi_webhook_unreachable{{{BY_POD}}}": "0 1 1 0x90"},
    ),
    "DnsapiWebhookSlow": Case(
        buckets("dnsapi_webhook_review_duration_seconds", f'{HERE},path="/a"', slow=True),
        40,
        {"namespace": "dns-system"},
        "Admission requests take 4m 57s.",
        buckets("dnsapi_webhook_review_duration_seconds", f'{HERE},path="/a"', slow=False),
    ),
    "DnsapiAcmeSolverUnavailable": Case(
        discoveries("a", "0+2x10 20x90"),
        22,
        {},
        "The API server does not reach the ACME solver in dns-system: "
        "certificates wait, and no namespace can finish deletion.",
        discoveries("a", "0+2x10 20x90") | discoveries("b", "_x12 0+2x90"),
    ),
    "DnsapiAcmeAbsent": Case(
        _leader("acme", "a", "1x4 stale") | _leader("core", "a", "1x90"),
        20,
        {"namespace": "dns-system"},
        "No pod of the ACME controller in dns-system reports metrics: certificates wait.",
        _leader("acme", "a", "1x90"),
    ),
    "DnsapiLoadBalancerAddressMissing": Case(
        {f'dnsapi_sources_findings{{{HERE},reason="KeptWithoutAddress"}}': "2x90"},
        10,
        {"namespace": "dns-system"},
        "Records keep an address that their load balancer no longer reports, and that may now be somebody else's. "
        "Repair the load balancer's controller, or delete the RecordSets that the Events KeptWithoutAddress name, "
        "and with them the records.",
        {f'dnsapi_sources_findings{{{HERE},reason="KeptWithoutAddress"}}': "0x6 2x3 0x90"},
    ),
    "DnsapiSourcesHeld": Case(
        {f'dnsapi_sources_held{{{HERE},pod="a"}}': "0x10 2x90"},
        13,
        {"namespace": "dns-system"},
        "2 routes, Services or Ingresses keep their old records, because the new ones are unclear. "
        "Their Events say why, and what to do.",
        {f'dnsapi_sources_held{{{HERE},pod="a"}}': "0x10 2 0 2 0x90"},
    ),
}
"""By the alert's name."""
