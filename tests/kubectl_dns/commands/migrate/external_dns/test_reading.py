"""Flags are found however an installation spells them."""

import json

import pytest
import yaml

from kubectl_dns.commands.migrate.external_dns.reading.shapes import at
from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    CLOUDFLARE,
    OFFICIAL,
    SHARED,
    Document,
    application,
    deployment,
    from_secret,
    holder,
    release,
    translated,
    variables,
)

FLAGS = (*CLOUDFLARE, "--domain-filter=a.example", "--domain-filter=b.example", "--txt-owner-id=prod")
PLAIN = deployment(*FLAGS)
ENVIRONMENT = {
    "EXTERNAL_DNS_PROVIDER": "cloudflare",
    "EXTERNAL_DNS_SOURCE": "ingress",
    "EXTERNAL_DNS_DOMAIN_FILTER": "a.example\nb.example",
    "EXTERNAL_DNS_TXT_OWNER_ID": "prod",
}
MAP = [{"configMapRef": {"name": "flags"}}]


def kustomization(**post_build: object) -> Document:
    return {"kind": "Kustomization", "metadata": {"name": "apps"}, "spec": {"postBuild": post_build}}


SPELLINGS: dict[str, list[Document | str]] = {
    "values in the next word": [deployment(*(part for flag in FLAGS for part in flag.split("=")))],
    "a switch that is off": [deployment(*FLAGS, "--no-cloudflare-proxied", "--dry-run=false")],
    "in the command": [deployment(command=["/bin/external-dns", *FLAGS])],
    "in a shell": [
        deployment(
            f"exec external-dns {' '.join(FLAGS[:-1])} \\\n --txt-owner-id=$ID",
            command=["sh", "-c"],
            env=variables(ID="prod"),
        )
    ],
    "variables": [deployment(env=variables(**ENVIRONMENT))],
    "a flag beside its variable": [deployment(*FLAGS, env=variables(EXTERNAL_DNS_TXT_OWNER_ID="other"))],
    "references": [deployment(*FLAGS[:-1], "--txt-owner-id=$(B)", env=variables(A="pr", B="$(A)od"))],
    "envFrom": [deployment(envFrom=MAP), holder("ConfigMap", "flags", ENVIRONMENT)],
    "a List": [{"kind": "List", "items": [holder("ConfigMap", "x", {}), PLAIN]}],
    "JSON": [json.dumps(PLAIN)],
    "Windows": ["\ufeff" + yaml.safe_dump(PLAIN).replace("\n", "\r\n")],
    "a DaemonSet": [{**PLAIN, "kind": "DaemonSet"}],
    "official values": [OFFICIAL],
    "values of a parent chart": [{"external-dns": OFFICIAL}],
    "two documents of values": [{**OFFICIAL, "txtOwnerId": "base"}, {"txtOwnerId": "prod"}],
    "extraArgs as a list": [{**OFFICIAL, "txtOwnerId": None, "extraArgs": ["--txt-owner-id", "prod"]}],
    "extraArgs as a map": [
        {**OFFICIAL, "domainFilters": [], "extraArgs": {"domain-filter": SHARED["domainFilters"], "dry-run": False}}
    ],
    "keys of the other chart": [{**OFFICIAL, "cloudflare": {"proxied": True}}],
    "Bitnami's values": [{"provider": "cloudflare", "cloudflare": {"proxied": False}, **SHARED}],
    "a HelmRelease": [release(OFFICIAL)],
    "a mirrored chart": [release(OFFICIAL, chart={"spec": {"chart": "mirror/external-dns-chart"}})],
    "a renamed chart": [release(OFFICIAL, chart={"spec": {"chart": "dns"}})],
    "beside its CRDs": [release(OFFICIAL), release({}, chart={"spec": {"chart": "external-dns-crds"}})],
    "the flag for both prefixes": [deployment(*FLAGS, "--enable-legacy-annotation-prefix")],
    "an Application with values": [application(values=yaml.safe_dump(OFFICIAL))],
    "valuesObject, which hides values": [application(values="txtPrefix: a", valuesObject=OFFICIAL)],
    "valueFiles": [
        application(valueFiles=["$values/dns.yaml"], values="txtOwnerId: prod"),
        {**OFFICIAL, "txtOwnerId": "base"},
    ],
    "parameters": [
        application(
            valuesObject={**OFFICIAL, "domainFilters": ["a.example"], "txtPrefix": "a", "sources": ["crd"]},
            parameters=variables(**{"domainFilters[1]": r"b\.example", "txtPrefix": "null", "sources": "{ingress}"}),
        )
    ],
    "an Application beside its Deployment": [application(), PLAIN],
    "valuesFrom with an index": [
        release(
            {**OFFICIAL, "domainFilters": ["a.example"]},
            valuesFrom=[{"kind": "Secret", "name": "v", "valuesKey": "b", "targetPath": "domainFilters[1]"}],
        ),
        holder("Secret", "v", {"b": "b.example"}),
    ],
    "valuesFrom": [
        release({"txtOwnerId": "prod"}, valuesFrom=[{"kind": "ConfigMap", "name": "v"}]),
        holder("ConfigMap", "v", {"values.yaml": yaml.safe_dump({**OFFICIAL, "txtOwnerId": "base"})}),
    ],
    "valuesFrom with a path": [
        release(
            {**OFFICIAL, "txtOwnerId": "base"},
            valuesFrom=[{"kind": "Secret", "name": "v", "valuesKey": "id", "targetPath": "txtOwnerId"}],
        ),
        holder("Secret", "v", {"id": "prod"}),
    ],
    "valuesFrom a generated ConfigMap": [release({}, valuesFrom=[{"kind": "ConfigMap", "name": "v"}]), OFFICIAL],
    "substitutions": [
        release({**OFFICIAL, "txtOwnerId": "${A}${B:=x}"}),
        kustomization(substitute={"A": "pr"}, substituteFrom=[{"kind": "ConfigMap", "name": "v"}]),
        holder("ConfigMap", "v", {"A": "x", "B": "od"}),
    ],
}


@pytest.mark.slow
@pytest.mark.parametrize("spelling", SPELLINGS)
def test_every_spelling_gives_the_same_pipeline(spelling: str) -> None:
    done = translated(*SPELLINGS[spelling])

    assert (done.status, done.pipelines) == (0, translated(PLAIN).pipelines)


@pytest.mark.parametrize(
    ("values", "options", "path", "value"),
    [
        ({"txtOwnerId": "a"}, "--aws-account-id 123456789012", "policy", "upsert-only"),
        ({"txtOwnerId": "a"}, "--aws-account-id 123456789012", "namespaceHandover", True),
        ({"txtOwnerId": "a"}, "--aws-account-id 123456789012", "sources", ["service", "ingress"]),
        ({"provider": "cloudflare"}, "--chart bitnami", "config", {"cloudflare-proxied": "true"}),
        ({"provider": "cloudflare"}, "--chart official", "config", None),
        (
            {"provider": {"name": "cloudflare"}, "extraArgs": ["--source=crd"]},
            "",
            "sources",
            ["service", "ingress", "crd"],
        ),
        ({**OFFICIAL, "sources": [], "extraArgs": ["--source=crd"]}, "", "sources", ["crd"]),
        ({"provider": "cloudflare", "env": variables(EXTERNAL_DNS_POLICY="sync")}, "", "policy", "upsert-only"),
        ({**OFFICIAL, "namespaced": True}, "-n shop", "namespaces", ["shop"]),
        ({"provider": "rfc2136", "rfc2136": {"host": "ns", "zone": "a.example"}}, "", "config.rfc2136-port", "53"),
        ({**OFFICIAL, "txtOwnerId": "${ID}"}, "--var ID=a", "takeOver.txtOwnerId", "a"),
    ],
)
def test_charts_have_their_own_defaults(values: Document, options: str, path: str, value: object) -> None:
    assert at(translated(values, options=options).spec, path) == value


SIDECAR = deployment(*FLAGS)
SIDECAR["spec"]["template"]["spec"]["containers"].insert(0, {"name": "unifi", "image": "x/external-dns-unifi-webhook"})
BOMB = variables(V0="x" * 10, **{f"V{number + 1}": f"$(V{number})" * 10 for number in range(12)})


@pytest.mark.parametrize(
    ("documents", "status", "words"),
    [
        ([deployment(*FLAGS, envFrom=MAP)], 1, "envFrom ConfigMap flags: cannot be read"),
        (
            [deployment(*FLAGS, env=[from_secret("EXTERNAL_DNS_NAMESPACE", "a", "b")])],
            1,
            "--var EXTERNAL_DNS_NAMESPACE=",
        ),
        ([deployment(". /env; external-dns " + " ".join(FLAGS), command=["sh", "-c"])], 1, "runs something before"),
        ([application(valueFiles=["$values/a/b.yaml"])], 1, "--filename '<CHECKOUT>/a/b.yaml'"),
        ([application(valuesObject=OFFICIAL, fileParameters=[{}])], 1, "fileParameters: is not read"),
        ([application(valuesObject={**OFFICIAL, "txtOwnerId": "<path:a#b>"})], 1, "by a plugin of Argo CD"),
        ([application(parameters=variables(txtOwnerId="$ARGOCD_ENV_ID"))], 1, "--var ARGOCD_ENV_ID="),
        ([release({"external-dns": OFFICIAL})], 1, "the parent chart: may set any flag"),
        ([{"kind": "ApplicationSet"}], 2, "kubectl get applications"),
        ([SIDECAR], 0, "container unifi: is not copied"),
        ([release(OFFICIAL, valuesFrom=[{"kind": "Secret", "name": "v"}])], 1, "valuesFrom Secret v: cannot be read"),
        ([release(OFFICIAL, postRenderers=[{}])], 1, "postRenderers: may change any flag"),
        ([release({**OFFICIAL, "txtOwnerId": "${ID:=a}"})], 1, "--var ID=VALUE"),
        ([release({**OFFICIAL, "extraArgs": ["${MORE}"]})], 1, "is an unknown flag"),
        ([{**OFFICIAL, "extraArgs": ["--txt-prefix={{ .Release.Name }}"]}], 1, "a template of Helm"),
        ([{**OFFICIAL, "zoneIdFilters": ["a"]}], 0, "values zoneIdFilters: only Bitnami's chart reads this"),
        ([{**OFFICIAL, "domainFilter": ["a"]}], 0, "values domainFilter: the chart turns them into no flag"),
        ([{**OFFICIAL, "txtOwnerId": 123456789012}], 2, "a large number without quotes"),
        ([{**OFFICIAL, "env": {"A": "b"}}], 2, "env must be a list of objects"),
        ([{"provider": "rfc2136", "rfc2136": {"tsigKeyname": ""}}], 1, "must be signed with a TSIG key"),
        (
            [{"provider": {"name": "cloudflare", "webhook": {"args": ["a"]}}}],
            0,
            "provider.webhook: the chart reads them only for the provider webhook",
        ),
        ([{**OFFICIAL, "sources": ["node", "crd"], "registry": "noop"}], 1, "--source=node: dnsapi does not read"),
        ([{"kind": "Application"}], 2, "No Application has a chart of ExternalDNS"),
        ([release({"a": ["${A}" * 999]}), kustomization(substitute={"A": "x" * 9999})], 2, "variables add more than"),
        ([{"provider": "cloudflare"}], 1, "Add --chart"),
        ([holder("ConfigMap", "x", {})], 2, "no installation of ExternalDNS; they have ConfigMap"),
        (["- a\n"], 2, "not an object with keys"),
        (["{{- if .Values.enabled }}\n"], 2, "helm template"),
        (["a: &a [*a]\n"], 2, "line 1"),
        ([deployment(*FLAGS, env=BOMB)], 2, "variables add more than"),
    ],
)
def test_what_is_not_known_is_named(documents: list[Document | str], status: int, words: str) -> None:
    done = translated(*documents)

    assert (done.status, words in done.report) == (status, True), done.report


def test_an_alias_means_the_latest_anchor_of_its_name() -> None:
    values = """# é 🙂 &id
provider: {name: cloudflare}
fullnameOverride: &id first
txtOwnerId: *id
nameOverride: &id second
txtPrefix: *id
"""

    assert translated(values).spec["takeOver"] == {"txtOwnerId": "first", "txtPrefix": "second"}


def test_the_tag_in_bitnamis_values_is_the_version() -> None:
    found = translated({"provider": "cloudflare", "image": {"tag": "0.13.4-debian-11-r2"}}, options="--chart bitnami")

    assert found.spec["managedRecordTypes"] == ["A", "CNAME"]


def test_settings_below_the_name_of_a_built_in_provider_are_bitnamis() -> None:
    assert "Bitnami's chart builds the flags" in translated({"provider": "pdns", "pdns": {"apiPort": 81}}).report


def test_the_report_claims_nothing_that_the_values_do_not_say() -> None:
    found = translated(release({**OFFICIAL, "extraArgs": ["--dry-run=false"]}))

    assert "values image" not in found.report
    assert "--dry-run: switched off or empty" in found.report
