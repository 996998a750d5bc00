"""Installations of ExternalDNS, and their translation without a cluster."""

import tempfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml

from tests.kubectl_dns.calls import called

Document = dict[str, Any]
ROLE = "arn:aws:iam::123456789012:role/dns"
AWS = ("--provider=aws", "--source=ingress", f"--aws-assume-role={ROLE}")
CLOUDFLARE = ("--provider=cloudflare", "--source=ingress")
BIND = (
    *("--provider=rfc2136", "--source=ingress", "--rfc2136-host=192.0.2.53", "--rfc2136-port=53"),
    *("--rfc2136-zone=example.com", "--rfc2136-tsig-keyname=key", "--rfc2136-tsig-axfr"),
)
GOOGLE = ("--provider=google", "--source=ingress", "--google-project=acme-dns-prod")
GUID = "11111111-1111-1111-1111-111111111111"
AZURE = (
    *("--provider=azure", "--source=ingress", "--azure-resource-group=dns"),
    *(f"--azure-{name}-id={GUID}" for name in ("subscription", "tenant", "client")),
)
WEBHOOK = ("--provider=webhook", "--source=ingress")
PDNS = ("--provider=pdns", "--source=ingress", "--pdns-server=http://pdns:8081")
NEWEST = "external-dns:v0.22.0"
WITNESS = "--witness example.com=_dnsapi/TXT"
BASES = {"webhook": WEBHOOK, "aws": AWS, "azure": AZURE, "google": GOOGLE, "cloudflare": CLOUDFLARE, "rfc2136": BIND}
APPLICATION = {"kind": "Application", "metadata": {"name": "dns"}, "spec": {"source": {"path": "external-dns"}}}
VALUES = {
    "aws-zone-type": "public",
    "google-project": "other-project",
    "google-zone-visibility": "private",
    "exclude-record-types": "A",
    "managed-record-types": "MX",
    "policy": "create-only",
    "aws-assume-role": "arn:aws:iam::123456789012:role/other",
    "rfc2136-tsig-secret-alg": "hmac-sha384",
    "source": "crd",
    "webhook-provider-url": "http://localhost:8889",
    "provider": "cloudflare",
    **dict.fromkeys(("min-ttl", "rfc2136-min-ttl", "rfc2136-port"), "77"),
    **dict.fromkeys(("target-net-filter", "exclude-target-net"), "10.0.0.0/8"),
    **dict.fromkeys(("domain-filter", "exclude-domains", "rfc2136-zone"), "example.org"),
    "aws-evaluate-target-health": "false",
    "exclude-unschedulable": "false",
    "azure-cloud": "AzureChinaCloud",
    **{
        f"azure-{name}-id": "22222222-2222-2222-2222-222222222222"
        for name in ("subscription", "tenant", "client", "user-assigned-identity-client")
    },
}
SHARED = {"sources": ["ingress"], "domainFilters": ["a.example", "b.example"], "txtOwnerId": "prod", "policy": "sync"}
OFFICIAL = {"provider": {"name": "cloudflare"}, **SHARED}


def deployment(*arguments: str, name: str = "external-dns", namespace: str = "edns", **container: object) -> Document:
    """Return a Deployment that an API server accepts. For the provider webhook it has a sidecar."""
    own = {"name": "external-dns", "image": "registry.k8s.io/external-dns/external-dns:v0.20.0", "args": [*arguments]}
    others = [{"name": "unifi", "image": "ghcr.io/acme/unifi:v1"}] if WEBHOOK[0] in arguments else []
    pod = {"metadata": {"labels": {"app": name}}, "spec": {"containers": [own | container, *others]}}
    spec = {"replicas": 0, "selector": {"matchLabels": {"app": name}}, "template": pod}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "namespace": namespace},
        "spec": spec,
    }


def with_sidecar(*arguments: str, pod: Document | None = None, **container: object) -> Document:
    """Return a Deployment whose webhook provider has these members."""
    found = deployment(*WEBHOOK, *arguments)
    spec = found["spec"]["template"]["spec"]
    spec["containers"][1] |= container
    spec |= pod or {}
    return found


def variables(**values: str) -> list[Document]:
    return [{"name": name, "value": value} for name, value in values.items()]


def from_secret(variable: str, name: str, key: str) -> Document:
    return {"name": variable, "valueFrom": {"secretKeyRef": {"name": name, "key": key}}}


def holder(kind: str, name: str, data: dict[str, str], namespace: str = "edns") -> Document:
    """Return a ConfigMap or a Secret."""
    key = "stringData" if kind == "Secret" else "data"
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": namespace}, key: data}


@dataclass(frozen=True)
class Translated:
    status: int
    out: str
    report: str
    """In one line, with single spaces."""
    values: Document

    @property
    def pipelines(self) -> list[Document]:
        return list(yaml.safe_load_all(self.out))

    @property
    def spec(self) -> Document:
        (pipeline,) = self.pipelines
        return dict(pipeline["spec"])


def translated(*documents: Document | str, options: str = "") -> Translated:
    with tempfile.TemporaryDirectory() as folder:
        file, values = Path(folder, "in.yaml"), Path(folder, "out.yaml")
        file.write_text("---\n".join(one if isinstance(one, str) else yaml.safe_dump(one) for one in documents))
        done = called("migrate", "external-dns", "--offline", "-f", file, "--values-file", values, *options.split())
        written = yaml.safe_load(values.read_text()) if values.exists() else {}
    return Translated(done.status, done.out, " ".join(done.err.split()), written)


EVERYTHING = (
    *("--source=service", "--source=crd", "--source=gateway-httproute", "--source=traefik-proxy"),
    *("--source=openshift-route", "--domain-filter=Example.com.", "--exclude-domains=in.example.com"),
    *("--txt-owner-id=prod", "--txt-prefix=%{record_type}-", "--txt-wildcard-replacement=any", "--policy=upsert-only"),
    *("--namespace=shop", "--label-filter=dns in (a,b)", "--annotation-filter=kubernetes.io/ingress.class=alb"),
    *("--ingress-class=alb", "--ignore-ingress-tls-spec", "--gateway-label-filter=a=b", "--min-ttl=1m30s"),
    *("--managed-record-types=A", "--managed-record-types=SRV", "--exclude-record-types=TXT", "--zone-id-filter=Z1"),
    *("--target-net-filter=10.1.2.3/8", "--exclude-target-net=fd00::/8", "--fqdn-template={{.Name}}.example.com"),
    *("--combine-fqdn-annotation", "--ignore-hostname-annotation", "--openshift-router-name=default"),
    *("--traefik-enable-legacy", "--traefik-disable-new", "--no-aws-evaluate-target-health", "--aws-prefer-cname"),
    *("--aws-zone-type=public", "--aws-zone-match-parent", "--aws-assume-role-external-id=id", "--cloudflare-proxied"),
    *("--expose-internal-ipv6", "--no-exclude-unschedulable"),
    *("--default-targets=192.0.2.1", "--default-targets=2001:db8::1", "--force-default-targets"),
    *("--cloudflare-record-comment=by: us", "--rfc2136-tsig-secret-alg=hmac-sha512"),
)
SAMPLES = {
    **{f"plain {name}": [deployment(*base)] for name, base in BASES.items()},
    **{f"everything at {name}": [deployment(*base, *EVERYTHING)] for name, base in BASES.items()},
    "private zones at Google": [deployment(*GOOGLE, "--google-zone-visibility=private")],
    "workload identity at Azure": [deployment(*AZURE, "--azure-use-workload-identity", "--zone-name-filter=a.example")],
    "a managed identity at Azure": [
        deployment(
            *(*AZURE, "--azure-use-managed-identity", "--azure-cloud=AzureChinaCloud"),
            f"--azure-user-assigned-identity-client-id={GUID}",
        )
    ],
    "a built-in provider": [deployment(*PDNS, *EVERYTHING, "--pdns-api-key=key", "--pdns-skip-tls-verify")],
    "a sidecar": [
        with_sidecar(
            "--webhook-provider-url=http://localhost:8889",
            pod={"volumes": [{"name": "tmp", "secret": {"secretName": "one"}}]},
            args=["serve", "--token=t"],
            env=[*variables(UNIFI_HOST="https://192.0.2.1", UNIFI_PASS="p"), from_secret("KEY", "one", "a.b")],  # noqa: S106 — made up
            envFrom=[{"configMapRef": {"name": "flags"}}],
            ports=[{"name": "health", "containerPort": 8081}, {"containerPort": 8889}],
            readinessProbe={"tcpSocket": {"port": "health"}},
            volumeMounts=[{"name": "tmp", "mountPath": "/etc/unifi"}],
        )
    ],
    "expressions": [deployment(*AWS, r"--regex-domain-filter=\.com$", "--regex-domain-exclusion=^x", image=NEWEST)],
    "labelled Gateways of a namespace": [
        deployment(*AWS, "--source=gateway-httproute", "--gateway-namespace=a", "--gateway-label-filter=a=b")
    ],
    "a role and a Gateway": [
        deployment(
            *("--provider=aws", "--source=gateway-httproute", "--gateway-name=outside"),
            env=variables(AWS_ROLE_ARN=ROLE, AWS_REGION="eu-central-1"),
        )
    ],
    "shared zones": [
        deployment(*CLOUDFLARE, name="a"),
        deployment(*CLOUDFLARE, "--source=gateway-httproute", "--gateway-name=a", "--gateway-namespace=b", name="b"),
    ],
}
"""Installations that together use every translated flag."""


def checked_out(root: Path, files: dict[str, Document], *passed: str) -> Translated:
    for name, document in {".git/HEAD": {}, "app.yaml": APPLICATION, **files}.items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(yaml.safe_dump(document))
    done = called("migrate", "external-dns", "--offline", *(f"--filename={root / one}" for one in passed or files))
    return Translated(done.status, done.out, " ".join(done.err.split()), {})


def kustomized(**fields: object) -> dict[str, Document]:
    own = {"kind": "Kustomization", "resources": ["./dns.yaml"], **fields}
    return {"dns.yaml": deployment(*CLOUDFLARE, image="mirror:5000/external-dns"), "kustomization.yaml": own}


def release(values: Document, **spec: object) -> Document:
    chart = {"spec": {"chart": "external-dns", "version": "1.19.0"}}
    metadata = {"name": "external-dns", "namespace": "edns"}
    return {"kind": "HelmRelease", "metadata": metadata, "spec": {"chart": chart, "values": values, **spec}}


def application(name: str = "external-dns", **helm: object) -> Document:
    chart = {"chart": "external-dns", "targetRevision": "1.19.0", "helm": helm}
    sources = [{"repoURL": "https://git.example/external-dns", "ref": "values"}, chart]
    spec = {"sources": sources, "destination": {"namespace": "edns"}}
    return {"kind": "Application", "metadata": {"name": name, "namespace": "argocd"}, "spec": spec}
