"""`check` keeps its other findings if a request hangs, fails or is forbidden. Time passes only on a stopwatch."""

import json
import time
from collections.abc import Callable
from contextlib import nullcontext
from dataclasses import dataclass, field, replace
from email.message import Message
from email.utils import format_datetime
from pathlib import Path
from types import SimpleNamespace

import dns.exception
import dns.query
import dns.resolver
import pytest

from kubectl_dns.client import cluster as client
from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.shared.diagnosis import dns_queries
from kubectl_dns.terminal.errors import RequestError
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.check.installation import hook, pod
from tests.kubectl_dns.recorded.server import OWNER, Recording, Server, Webhook
from tests.kubectl_dns.recorded.transcribing import Stopwatch

LEFT_FOR_WAITING = 12
"""Of 15 seconds. The program needs the others."""
REQUIRED = {"/version", "/apis/dns.appthrust.io/v1alpha1"}
WEBHOOK = "/apis/dns.appthrust.io/v1alpha1/namespaces/dns/zoneclasses"
SOLVER = "/apis/acme.dns.appthrust.io/v1alpha1"
LEADERS = {"dnsapi-core", "dnsapi-route53", "dnsapi-sources", "dnsapi-acme"}
AFFECTED = {
    WEBHOOK: {"webhook"},
    SOLVER: {"acme-solver", "acme-issuers", "dnsapi-acme"},
    "/apis": {"records"},
    "/apis/route53.dns.appthrust.io": {"accounts"},
    "/apis/route53.dns.appthrust.io/v1alpha1": {"accounts"},
    "/apis/externaldns.k8s.io/v1alpha1": {"records"},
    "providers": set(),
    "leases": LEADERS,
    "zoneclasses": set(),
    "clusterdnsproviders": {"dnsapi-sources", "records", "pipelines"},
    "dnsproviders": {"records"},
    "route53identities": {"accounts"},
    "zones": {"zones", "follower", "protection", "team-names", "records", "acme-issuers", "pipelines"},
    "recordsets": {"records", "quotas"},
    "zonegrants": set(),
    "zoneunits": {"records"},
    "zoneunitslices": {"records"},
    "zoneinventories": {"records"},
    "ingresses": {"records"},
    "services": {"records"},
    "dnsendpoints": {"records"},
    "validatingwebhookconfigurations": {"certificate"},
    "clusterissuers": {"acme-issuers"},
    "pods": {"version"},
}
"""Each optional request by its path or resource, with the findings that are about its answer."""


@dataclass
class Relay:
    """Takes the place of the socket to `kubectl proxy`. It spoils the requests for some paths or resources."""

    server: Server
    stopwatch: Stopwatch
    spoiled: dict[str, str] = field(default_factory=dict)
    sent: set[str] = field(default_factory=set)
    seconds: float = client.ANSWER_SECONDS

    def limit(self, seconds: float) -> None:
        self.seconds = seconds

    def is_waiting(self) -> bool:
        return False

    def abandon(self) -> None:
        """The request is only answered when its answer is taken."""

    def close(self) -> None:
        """There is no socket."""

    def request(self, method: str, path: str, body: bytes | None, _headers: object) -> None:
        self._request = method, path, json.loads(body or "null")

    def getresponse(self) -> SimpleNamespace:
        method, path, body = self._request
        subject = name_subject(method, path)
        self.sent.add(subject)
        headers = Message()
        headers["Date"] = format_datetime(self.server.now())
        match self.spoiled.get(subject):
            case "hangs":
                self.stopwatch.sleep(self.seconds)
                raise TimeoutError
            case "is busy":
                headers["Retry-After"] = "4"
                status, document = 429, {"message": "too many requests"}
            case "fails":
                status, document = 503, {"message": "unavailable"}
            case "is forbidden":
                status, document = 403, {"message": "forbidden"}
            case _:
                status, document = self._ask_server(method, path, body)
        return SimpleNamespace(status=status, reason="", headers=headers, read=json.dumps(document).encode)

    def _ask_server(self, method: str, path: str, body: Document) -> tuple[int, Document]:
        if path == SOLVER:
            return 200, {}
        try:
            return 200, self.server.request(method, path, body).document
        except RequestError as error:
            return error.status, {"message": error.message}


def refuse_query(*_: object, **__: object) -> None:
    raise ConnectionRefusedError


def name_subject(method: str, path: str) -> str:
    address = path.partition("?")[0]
    parts = address.split("/")[3 if address.startswith("/api/") else 4 :]
    if method != "GET" or not parts:
        return address
    return parts[2] if len(parts) > 2 else parts[0]


@dataclass(frozen=True)
class Run:
    status: int
    findings: list[Document]
    seconds: float
    sent: set[str]

    def select(self, *ids: str) -> list[Document]:
        return [finding for finding in self.findings if finding["id"] in ids]


Check = Callable[..., Run]


@pytest.fixture(scope="module")
def check(recording: Recording, webhook: Webhook) -> Check:
    running = pod("webhook") | {"kind": "Pod"}
    configuration = hook(90) | {"kind": "ValidatingWebhookConfiguration", "metadata": {"name": "dnsapi-webhook"}}
    installed = Recording(recording.now, [*recording.objects, running, configuration])

    def run(spoiled: dict[str, str], *options: str) -> Run:
        stopwatch = Stopwatch()

        def drop_query(*_: object) -> None:
            stopwatch.sleep(dns_queries.SECONDS)
            raise dns.exception.Timeout

        relay = Relay(Server(installed, OWNER, "dns", webhook), stopwatch, spoiled)
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(client, "UnixConnection", lambda _, seconds: replace(relay, seconds=seconds))
            patch.setattr(ConnectionOptions, "open", lambda _: nullcontext(Cluster(Path())))
            patch.setattr(Cluster, "now", lambda _: recording.now)
            # The resolver finds name servers, but a firewall drops the queries to them.
            patch.setattr(dns_queries, "_address", lambda _: "127.0.0.1")
            patch.setattr(dns.query, "udp_with_fallback", drop_query)
            patch.setattr(dns.resolver, "default_resolver", SimpleNamespace(resolve=refuse_query))
            patch.setattr(time, "sleep", stopwatch.sleep)
            patch.setattr(time, "monotonic", lambda: stopwatch.seconds)
            ended = called("check", "--no-dns", "--namespace", "dns", "-o", "json", *options)
        return Run(ended.status, json.loads(ended.out)["findings"], stopwatch.seconds, relay.sent)

    return run


@pytest.fixture(scope="module")
def healthy(check: Check) -> Run:
    return check({})


def test_the_table_has_each_request_that_is_sent(healthy: Run) -> None:
    assert healthy.sent == REQUIRED | AFFECTED.keys()
    assert (healthy.status, healthy.select("forbidden", "unanswered")) == (0, [])


@pytest.mark.parametrize(
    "fault",
    [
        "hangs",
        "is forbidden",
        pytest.param("fails", marks=pytest.mark.repetition),
        pytest.param("is busy", marks=pytest.mark.repetition),
    ],
)
@pytest.mark.parametrize("subject", AFFECTED)
@pytest.mark.slow
def test_a_request_costs_only_its_own_findings(check: Check, healthy: Run, subject: str, fault: str) -> None:
    run = check({subject: fault})

    others = [finding for finding in healthy.findings if finding["id"] not in AFFECTED[subject]]
    assert [finding for finding in others if finding not in run.findings] == []
    assert run.seconds <= LEFT_FOR_WAITING
    if subject in {WEBHOOK, SOLVER}:
        (probed,) = run.select("webhook" if subject == WEBHOOK else "acme-solver")
        assert probed["result"] == ("fail" if fault in {"hangs", "fails"} else "unknown")
    elif fault == "is forbidden":
        (gap,) = run.select("forbidden")
        assert (gap["result"], subject in gap["message"], run.status) == ("unknown", True, 0)
    else:
        (gap,) = run.select("unanswered")
        assert (gap["result"], subject in gap["message"]) == ("warn", True)
        assert "you may not" not in json.dumps(run.findings).lower()
        assert run.status == 2


def test_each_gap_has_its_own_cause(check: Check) -> None:
    run = check({"leases": "is forbidden", "route53identities": "hangs", "ingresses": "hangs"})

    assert [finding["message"] for finding in run.select("dnsapi-core", "accounts")] == [
        "you may not list leases",
        "check could not list Route53Identity",
    ]
    (unseen,) = run.select("unseen")
    assert unseen["message"].endswith("Not checked, because the API server did not list Ingress: no answer in time")


def test_a_forbidden_kind_beside_an_unanswered_one_is_called_forbidden(check: Check) -> None:
    run = check({"ingresses": "hangs", "services": "is forbidden"})

    (unseen,) = run.select("unseen")
    assert "Not checked, because the API server did not list Ingress: no answer in time" in unseen["message"]
    assert "Not checked, because you may not list them in all namespaces: Service." in unseen["message"]


def test_behind_a_closed_firewall_both_ports_are_named(check: Check) -> None:
    run = check({WEBHOOK: "hangs", SOLVER: "hangs"})

    webhook, solver = run.select("webhook", "acme-solver")
    assert "firewall admits its port (webhook.port, default 9443)" in webhook["message"]
    assert "firewall admits its port (webhook.acmePort, default 9444)" in solver["message"]
    assert run.status == 1
    assert run.seconds <= LEFT_FOR_WAITING


def test_requests_that_hang_together_share_their_time(check: Check) -> None:
    run = check(dict.fromkeys(("ingresses", "services", "dnsendpoints", "pods"), "hangs"))

    assert len(run.select("unanswered")) == 4
    assert run.seconds <= LEFT_FOR_WAITING


def test_silent_name_servers_share_their_time(check: Check, healthy: Run) -> None:
    run = check({}, "--dns")

    assert run.seconds == 4
    assert {finding["id"] for finding in run.findings} >= {finding["id"] for finding in healthy.findings}
    assert run.select("delegation")[-1]["result"] == "unknown"


def test_with_wait_an_unanswered_request_is_repeated(check: Check) -> None:
    assert check({"pods": "hangs"}, "--wait", "20s").seconds >= 20
