"""Webhook providers, and the built-in providers that dnsapi lacks."""

import re

import pytest

from kubectl_dns.commands.migrate.external_dns.bridge.instance import name_of
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at
from libdnsapi.api.provider_table import INSTANCE_PATTERN
from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    CLOUDFLARE,
    PDNS,
    SAMPLES,
    WITNESS,
    Document,
    Translated,
    deployment,
    from_secret,
    holder,
    translated,
    variables,
    with_sidecar,
)

SECRET = "hunter2"  # noqa: S105 — made up
OWN = "bridge-external-dns"
IMAGE = {"repository": "ghcr.io/acme/unifi", "tag": "v1"}
DIGEST = "sha256:" + "a" * 64
SERVER = [
    *("--webhook-server", "--source=fake", "--policy=sync", "--webhook-provider-write-timeout=2m"),
    *("--metrics-address=:7979", "--provider=pdns"),
]
MOUNT = [{"name": "v", "mountPath": "/v"}]


def instance(done: Translated) -> Document:
    (found,) = done.values["bridge"]["instances"].values()
    return dict(found)


def mounting(**source: object) -> Document:
    return with_sidecar(pod={"volumes": [{"name": "v", **source}]}, volumeMounts=MOUNT)


def test_a_sidecar_becomes_an_instance_that_refers_to_copies() -> None:
    done = translated(*SAMPLES["a sidecar"], options=f"{WITNESS} --pipeline-namespace dns")

    assert (done.status, done.values["bridge"]["enabled"], "credentialsRef" in done.spec) == (0, True, False)
    assert (done.spec["type"], done.spec["takeOver"]) == ("webhook", {"txtOwnerId": "default"})
    assert done.spec["config"] == {
        "webhook-instance": "external-dns",
        "webhook-zones": "example.com=_dnsapi/TXT",
        "webhook-txt": "Bare",
    }
    assert instance(done) == {
        "identityNamespaces": ["dns"],
        "webhook": {
            "image": IMAGE,
            "args": ["serve", "--token=$(ARG_TOKEN)"],
            "env": [
                *variables(UNIFI_HOST="https://192.0.2.1"),
                from_secret("UNIFI_PASS", OWN, "UNIFI_PASS"),
                from_secret("KEY", f"{OWN}-one", "a.b"),
                from_secret("ARG_TOKEN", OWN, "ARG_TOKEN"),
            ],
            "envFrom": [{"configMapRef": {"name": f"{OWN}-flags"}}],
            "port": 8889,
            "extraVolumeMounts": [{"name": "provider-tmp", "mountPath": "/etc/unifi"}],
            "livenessProbe": {},
            "readinessProbe": {"tcpSocket": {"port": 8081}},
        },
        "extraVolumes": [{"name": "provider-tmp", "secret": {"secretName": f"{OWN}-one"}}],
    }


OFFICIAL = {"provider": {"name": "webhook", "webhook": {"image": IMAGE, "readinessProbe": {"httpGet": {"path": "/r"}}}}}
IN_FILE = {"enabled": True, "mountPath": "/etc/oci", "data": {"oci.yaml": SECRET}}
OCI = {"provider": {"name": "oci"}, "image": {"tag": "v0.20.0"}, "secretConfiguration": IN_FILE}
NATIVE = {"name": "unifi", "image": "a:5000/b", "restartPolicy": "Always"}
MAIN = deployment("--provider=webhook", "--source=crd")["spec"]["template"]["spec"]["containers"][:1]


@pytest.mark.parametrize(
    ("document", "path", "value"),
    [
        (OFFICIAL, "webhook.image", IMAGE),
        (OFFICIAL, "webhook.readinessProbe.httpGet", {"path": "/r", "port": 8080}),
        (
            {"provider": "webhook", "sidecars": [{"name": "a", "image": "ghcr.io/acme/unifi:v1"}]},
            "webhook.image",
            IMAGE,
        ),
        (OCI, "extraVolumes", [{"name": "secrets", "secret": {"secretName": f"{OWN}-external-dns"}}]),
        (OCI, "webhook.extraVolumeMounts", [{"name": "secrets", "mountPath": "/etc/oci"}]),
        (with_sidecar(image=f"a/b:v1@{DIGEST}"), "webhook.image", {"repository": "a/b", "tag": "v1", "digest": DIGEST}),
        (
            with_sidecar(pod={"containers": MAIN, "initContainers": [NATIVE]}),
            "webhook.image",
            {"repository": "a:5000/b", "tag": "latest"},
        ),
        (with_sidecar(command=["/app/run"], args=["--port", "8888"]), "webhook.args", ["--port", "8888"]),
        (
            with_sidecar(env=variables(URL="https://$(USER):$(PASS)@a.example")),
            "webhook.env",
            variables(URL="https://$(USER):$(PASS)@a.example"),
        ),
        (with_sidecar(env=variables(HOST="${FROM_FLUX}")), "webhook.env", [from_secret("HOST", OWN, "HOST")]),
        (
            mounting(projected={"sources": [{"configMap": {"name": "c"}}]}),
            "extraVolumes",
            [{"name": "v", "projected": {"sources": [{"configMap": {"name": f"{OWN}-c"}}]}}],
        ),
    ],
)
def test_the_container_is_read_from_each_kind_of_input(document: Document, path: str, value: object) -> None:
    done = translated(document, options=WITNESS)

    assert (done.status, at(instance(done), path)) == (0, value)


@pytest.mark.parametrize(
    ("arguments", "options", "added"),
    [
        (("--txt-prefix=a", "--interval=1m", "--registry=txt", "--ovh-endpoint=a", "--metrics-address=:1"), "", []),
        (("--pdns-skip-tls-verify", "--tls-ca", "/ca.pem"), "", ["--pdns-skip-tls-verify", "--tls-ca=/ca.pem"]),
        (
            ("--domain-filter=example.com", "--zone-id-filter=Z"),
            "",
            ["--domain-filter=example.com", "--zone-id-filter=Z"],
        ),
        (("--pdns-api-key=$(KEY)",), "", ["--pdns-api-key=$(KEY)"]),
        (("--tls-ca=/a",), "--set tls-ca= --set pdns-skip-tls-verify=true", ["--pdns-skip-tls-verify"]),
    ],
)
def test_external_dns_serves_a_built_in_provider_with_only_its_flags(
    arguments: tuple[str, ...], options: str, added: list[str]
) -> None:
    done = translated(deployment(*PDNS, *arguments, env=variables(KEY=SECRET)), options=f"{WITNESS} {options}")

    assert (done.status, done.spec["type"], "zoneIDFilter" in done.spec) == (0, "webhook", False)
    assert instance(done)["webhook"]["args"] == [*SERVER, PDNS[2], *added]


def test_a_dry_run_and_a_cache_are_turned_off_even_if_a_config_map_sets_them() -> None:
    settings = holder("ConfigMap", "c", {"EXTERNAL_DNS_DRY_RUN": "1", "EXTERNAL_DNS_PROVIDER_CACHE_TIME": "1h"})
    key = from_secret("EXTERNAL_DNS_PDNS_API_KEY", "one", "a")
    env = [key, *variables(EXTERNAL_DNS_TXT_OWNER_ID="me")]
    done = translated(deployment(*PDNS, env=env, envFrom=[{"configMapRef": {"name": "c"}}]), settings, options=WITNESS)

    assert instance(done)["webhook"]["args"] == [*SERVER, "--no-dry-run", "--provider-cache-time=0s", PDNS[2]]
    assert instance(done)["webhook"]["env"] == [from_secret(key["name"], f"{OWN}-one", "a")]
    assert (done.status, "EXTERNAL_DNS_DRY_RUN: ExternalDNS wrote nothing" in done.report) == (1, True)


@pytest.mark.parametrize(
    ("document", "options", "words"),
    [
        (with_sidecar(), "", "Add --witness DOMAIN=NAME/TYPE"),
        (with_sidecar("--domain-filter=example.com", "--domain-filter=b.test"), WITNESS, "--witness b.test=NAME/TYPE."),
        (with_sidecar("--domain-filter=a.test"), "--witness a.tset=@/NS", "a.tset matches no domain"),
        (with_sidecar(), "--witness example.com=www.example.com/A", "is relative to the zone: write www"),
        (with_sidecar(), f"{WITNESS} --witness example.com=www/A", "is listed twice"),
        (with_sidecar("--webhook-provider-url=http://dns.example:8888"), WITNESS, "only a container of its own pod"),
        (with_sidecar("--webhook-provider-url=http://localhost.example"), WITNESS, "only a container of its own pod"),
        (with_sidecar(pod={"containers": MAIN}), WITNESS, "no container for the webhook provider"),
        (with_sidecar(pod={"initContainers": [NATIVE]}), WITNESS, "several containers"),
        (with_sidecar("--registry=noop"), WITNESS, "adoption: Matching"),
        (with_sidecar(image=None), WITNESS, "its image is missing"),
        (with_sidecar(env=[from_secret("A", "${NAME}", "a")]), WITNESS, "--var NAME=VALUE"),
        (with_sidecar(env=variables(PASS="a$$b")), WITNESS, "PASS of the provider's container: may have a secret"),  # noqa: S106 — made up
        (with_sidecar(securityContext={"privileged": True}), WITNESS, "is privileged"),
        (with_sidecar(volumeMounts=MOUNT), WITNESS, "volume v: is mounted, but not known here"),
        (mounting(hostPath={"path": "/"}), WITNESS, "hostPath is not copied"),
        (mounting(projected={"sources": [{"serviceAccountToken": {}}]}), WITNESS, "no token of the cluster"),
        (deployment(*PDNS, image="a/external-dns:v0.13.6"), WITNESS, "only from v0.14.0"),
        ({"provider": {"name": "pdns"}}, WITNESS, "--var IMAGE_TAG=TAG"),
        ({"provider": "pdns", "extraEnvVars": []}, WITNESS, "Translate the running Deployment"),
    ],
)
def test_what_cannot_be_bridged_gives_no_pipeline_and_says_why(document: Document, options: str, words: str) -> None:
    done = translated(document, options=options)

    assert (done.status, done.out, done.values) == (1, "", {})
    assert words in done.report


@pytest.mark.parametrize(
    ("document", "status", "words"),
    [
        (with_sidecar(), 0, "names outside example.com get no more updates"),
        (with_sidecar("--dry-run"), 1, "does not pass it to a webhook"),
        (with_sidecar(env=variables(DRY_RUN="true")), 0, "the provider ignores writes"),
        (with_sidecar(args=["--cache-ttl=60"]), 0, "Turn off a cache of records"),
        (with_sidecar(pod={"hostNetwork": True}), 0, "the pod's hostNetwork: not copied"),
        (with_sidecar("--managed-record-types=A", "--managed-record-types=CAA"), 0, "the bridge has no such type"),
        (deployment("--provider=pihole", "--source=crd"), 0, "Replace takeOver by `adoption: Matching`"),
        (deployment(*PDNS), 0, "For a Service, write pdns.edns"),
        (OCI, 0, "useWorkloadIdentity does not work"),
    ],
)
def test_what_changes_is_named(document: Document, status: int, words: str) -> None:
    done = translated(document, options=WITNESS)

    assert (done.status, done.spec["type"], words in done.report) == (status, "webhook", True)


@pytest.mark.parametrize(
    "document",
    [
        with_sidecar(env=variables(UNIFI_PASS=SECRET, X=SECRET, URL=f"https://a:{SECRET}@b", HOST=f"b/?k={SECRET}")),
        with_sidecar(args=[f"--key={SECRET}", "-p", SECRET, f"--url=https://a:{SECRET}@b"]),
        with_sidecar(args=[f"-p{SECRET}"]),
        with_sidecar(args=["--key", f"--{SECRET}"]),
        with_sidecar(args=["login", SECRET]),
        with_sidecar(command=["sh", "-c", f"KEY={SECRET} run"]),
        with_sidecar(livenessProbe={"exec": {"command": ["check", SECRET]}}),
        with_sidecar(f"--webhook-provider-url=http://a:{SECRET}@localhost:8888"),
        deployment(*PDNS, f"--pdns-api-key={SECRET}", env=variables(EXTERNAL_DNS_TLS_CLIENT_CERT_KEY=SECRET)),
        deployment(*PDNS, "--pdns-api-key=$(KEY)", env=variables(KEY=SECRET)),
        deployment(f"external-dns {' '.join(PDNS)} --pdns-api-key={SECRET}", command=["sh", "-c"]),
        OCI,
    ],
)
def test_no_secret_is_printed(document: Document) -> None:
    done = translated(document, options=WITNESS)

    assert "external-dns:" in done.report
    assert SECRET not in f"{done.out}{done.report}{done.values}"


def test_existing_zones_need_neither_a_witness_nor_a_container() -> None:
    done = translated(with_sidecar("--webhook-provider-url=http://dns.example"), options="--zone dns/home")

    assert (done.status, done.spec["type"], "config" in done.spec, "bridge" in done.values) == (
        0,
        "webhook",
        False,
        False,
    )


def test_each_installation_gets_its_own_instance_witnesses_and_types() -> None:
    mail = deployment(*PDNS, "--domain-filter=b.test", "--managed-record-types=MX", name="mail")
    documents = with_sidecar("--domain-filter=example.com"), mail, deployment(*CLOUDFLARE, name="public")
    done = translated(*documents, options=f"{WITNESS} --witness b.test=@/SOA")

    assert (done.status, done.values["bridge"]["instances"].keys()) == (0, {"external-dns", "mail"})
    assert {one["metadata"]["name"]: one["spec"].get("config") for one in done.pipelines} == {
        "external-dns": {
            "webhook-instance": "external-dns",
            "webhook-zones": "example.com=_dnsapi/TXT",
            "webhook-txt": "Bare",
        },
        "mail": {"webhook-instance": "mail", "webhook-zones": "b.test=@/SOA", "webhook-types": "A,AAAA,CNAME,TXT,MX"},
        "public": None,
    }


def test_a_witness_in_another_form_is_a_usage_error() -> None:
    done = translated(with_sidecar(), options="--witness _dnsapi.example.com")

    assert (done.status, "write DOMAIN=NAME/TYPE" in done.report) == (2, True)


def test_long_names_give_valid_and_different_instances() -> None:
    names = {name_of(one) for one in ("external-dns-unifi-internal-a", "external-dns-unifi-internal-b", "1.2", "9")}

    assert [bool(re.fullmatch(INSTANCE_PATTERN, one)) for one in names] == [True] * 4


@pytest.mark.parametrize(
    ("name", "txt", "has_mx"), [("unifi", "Bare", False), ("mikrotik", "Bare", True), ("other", None, True)]
)
def test_known_webhooks_get_the_settings_that_they_need(name: str, txt: str | None, has_mx: bool) -> None:
    document = with_sidecar("--managed-record-types=MX", image=f"acme/external-dns-{name}-webhook:v1")
    config = translated(document, options=WITNESS).spec["config"]

    assert (config.get("webhook-txt"), "MX" in str(config)) == (txt, has_mx)
