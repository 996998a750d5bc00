# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Single calls of the solver, without a CA: who may call, what is refused, and a token at each other provider."""

import http.client
import json
import os
import secrets
import shutil
import ssl
import subprocess
from base64 import b64decode
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from types import ModuleType

import pytest

from e2e.acme.objects import ACCOUNT, ACME_API, DOMAIN, SOLVER, address, call, issuer, payload, set_status
from e2e.acme.site import Site
from e2e.emulators import client
from e2e.kube import Document, Kube, KubeError
from e2e.polling import eventually
from e2e.stack import acme, demo
from e2e.stack.providers import azure, bridge, cloudflare, google
from e2e.suite.manifests import a_record


@pytest.fixture
def caller(site: Site) -> Iterator[Kube]:
    """Yield a client with cert-manager's service account."""
    with closing(Kube(site.stack.layout.kubeconfig(ACCOUNT))) as kube:
        yield kube


def test_a_copied_key_publishes_nothing_and_keeps_no_token(site: Site, caller: Kube) -> None:
    name, victim = f"copied.team-a.{DOMAIN}", f"other.team-a.{DOMAIN}"
    own = _challenge(site, "team-a", name)
    key = own["spec"]["key"]
    same_name, other_name = (_challenge(site, "team-b", one, key) for one in (name, victim))
    with _processing(site, same_name), _processing(site, other_name):
        with _processing(site, own):
            _await_success(caller, _body("Present", own))
            _await_refusal(caller, other_name)
            assert (site.tokens(name), site.tokens(victim), site.record_sets("team-b")) == ([key], [], [])
        eventually(lambda: not site.tokens(name), what="the end of the token")
        _await_refusal(caller, same_name)
    site.await_clean(name, victim)


def test_a_record_set_over_the_quota_is_an_event_on_the_challenge(site: Site) -> None:
    none = {"count/recordsets.dns.appthrust.io": "0"}
    metadata = {"namespace": "dns-platform", "name": "no-records"}
    quota = site.kube.create(
        {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": metadata, "spec": {"hard": none}}
    )
    set_status(site.kube, quota, hard=none, used=none)  # the quota controller finds a new CRD only after 30 seconds

    def is_in_force() -> bool:
        try:
            site.kube.apply(a_record("dns-platform", "probe", "apps"), dry_run=True)
        except KubeError as error:
            return "exceeded quota" in error.message
        return False

    def notes() -> str:
        events = site.kube.list("events.k8s.io/v1", "Event", "dns-platform")
        return " ".join(one["note"] for one in events if one["regarding"]["kind"] == "Challenge")

    eventually(is_in_force, what="the quota")
    with _processing(site, _challenge(site, "dns-platform", DOMAIN)):
        eventually(notes, lambda said: "exceeded quota" in said, what="an Event")
    site.kube.delete(*address(quota))


def test_kubectl_get_recordset_still_means_record_sets(site: Site, tmp_path: Path) -> None:
    if shutil.which("kubectl") is None and "GITHUB_ACTIONS" not in os.environ:
        pytest.skip("kubectl is not installed")
    command = ["kubectl", f"--kubeconfig={site.kube.kubeconfig}", f"--cache-dir={tmp_path}", "get", "recordset", "none"]
    answer = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 — a fixed command
    assert answer.stderr == 'Error from server (NotFound): recordsets.dns.appthrust.io "none" not found\n'


def test_a_team_may_not_call_the_solver(site: Site, tmp_path: Path) -> None:
    site.kube.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"namespace": "team-a", "name": "app"}})
    kubeconfig = site.stack.control_plane.kubeconfig_for("team-a", "app", tmp_path / "kubeconfig")
    with closing(Kube(kubeconfig)) as team, pytest.raises(KubeError, match="403 Forbidden"):
        call(team, _body("Present", _challenge(site, "team-a", f"team-a.{DOMAIN}")))


def test_the_port_answers_only_to_the_client_certificate_of_the_api_server(site: Site) -> None:
    pki = site.stack.layout.control_plane / "pki"
    assert _post_directly(site, pki / "front-proxy" / "client") == 201
    assert _post_directly(site, None) in {None, 401, 403}
    assert _post_directly(site, pki / "admin") in {None, 401, 403}


@pytest.mark.parametrize(
    ("body", "status"),
    [([], 400), ({"request": {"action": 7}}, 400), ({"request": {"key": "k" * 100_000}}, 413)],
    ids=["no object", "wrong types", "too large"],
)
def test_a_bad_request_is_refused(caller: Kube, body: object, status: int) -> None:
    with pytest.raises(KubeError) as refusal:
        caller.request("POST", SOLVER, body)
    assert refusal.value.status == status


@pytest.mark.nightly("It starts each provider.")
@pytest.mark.parametrize("provider", [azure, bridge, cloudflare, google], ids=lambda provider: provider.NAME)
def test_a_token_comes_and_goes_in_the_example_of_a_provider(site: Site, caller: Kube, provider: ModuleType) -> None:
    zone = next(one for one in demo.documents(provider.EXAMPLE) if one["kind"] == "Zone")
    domain = zone["spec"]["domainName"]
    challenge = _challenge(site, zone["metadata"]["namespace"], f"token.{domain}")
    with provider.running(site.stack, site.kube) as emulator:

        def is_published() -> bool:
            return challenge["spec"]["key"] in str(
                emulator.zones() if provider is cloudflare else client.state(emulator)
            )

        provider.run(site.kube, emulator)
        with _processing(site, challenge):
            _await_success(caller, _body("Present", challenge, domain))
            assert is_published()
            set_status(site.kube, challenge, state="valid")
            assert call(caller, _body("CleanUp", challenge, domain)) == ""
            set_status(site.kube, challenge, processing=False)
            eventually(lambda: not is_published() and not site.record_sets(), what="the end of the token")


def _challenge(site: Site, namespace: str, name: str, key: str = "") -> Document:
    spec = {
        "type": "DNS-01",
        "dnsName": name,
        "key": key or secrets.token_urlsafe(32),
        "issuerRef": {"kind": "ClusterIssuer", "name": "any-zone"},
        "solver": issuer(site.pebble, config={})["spec"]["acme"]["solvers"][0],
    }
    return {
        "apiVersion": ACME_API,
        "kind": "Challenge",
        "metadata": {"namespace": namespace, "name": name},
        "spec": spec,
    }


@contextmanager
def _processing(site: Site, challenge: Document) -> Iterator[None]:
    site.kube.create(challenge)
    try:
        set_status(site.kube, challenge, processing=True, state="pending")
        yield
    finally:
        site.kube.delete(*address(challenge))


def _body(action: str, challenge: Document, domain: str = DOMAIN) -> Document:
    return payload(action, challenge, f"_acme-challenge.{challenge['spec']['dnsName']}.", f"{domain}.")


def _await_success(caller: Kube, body: Document) -> None:
    eventually(lambda: call(caller, body), lambda refusal: not refusal, what="a successful call")


def _await_refusal(caller: Kube, challenge: Document) -> None:
    words = (challenge["metadata"]["namespace"], "dns-platform/apps", "allowedRecordSets")
    eventually(lambda: call(caller, _body("Present", challenge)), lambda said: all(one in said for one in words))


def _post_directly(site: Site, pair: Path | None) -> int | None:
    """Send a CleanUp to the solver's port with this client certificate. Return None if it closes the connection."""
    spec = site.kube.get(*acme.API_SERVICE)["spec"]
    context = ssl.create_default_context(cadata=b64decode(spec["caBundle"]).decode())
    if pair:
        context.load_cert_chain(pair.with_suffix(".crt"), pair.with_suffix(".key"))
    body = json.dumps(_body("CleanUp", _challenge(site, "team-a", f"team-a.{DOMAIN}")))
    with closing(
        http.client.HTTPSConnection("127.0.0.1", spec["service"]["port"], timeout=60, context=context)
    ) as solver:
        try:
            solver.request("POST", SOLVER, body, {"Content-Type": "application/json"})
            with solver.getresponse() as response:
                return response.status
        except ssl.SSLError, ConnectionError:
            return None
