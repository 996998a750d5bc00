"""The objects of examples/certificates, variants of them, and cert-manager's call of the solver."""

from base64 import b64decode, b64encode

from cryptography import x509

from e2e.acme.pebble import Pebble
from e2e.kube import MERGE, Document, Kube
from e2e.stack import demo
from e2e.stack.layout import ROOT

API, ACME_API = "cert-manager.io/v1", "acme.cert-manager.io/v1"
ACCOUNT = "cert-manager"
"""cert-manager's namespace and service account, as the chart expects them by default."""
SOLVER = "/apis/acme.dns.appthrust.io/v1alpha1/recordset"
DOMAIN = "apps.example.com"
DENIED = "denied the request: "
"""The API server puts these words before the message of an admission webhook."""


def example(*kinds: str) -> list[Document]:
    """Return the example's objects of these kinds."""
    return [one for one in demo.documents(ROOT / "examples" / "certificates") if one["kind"] in kinds]


def address(document: Document) -> tuple[str, str, str, str]:
    """Return the arguments with which a client finds an object."""
    metadata = document["metadata"]
    return document["apiVersion"], document["kind"], metadata.get("namespace", ""), metadata["name"]


def issuer(pebble: Pebble, name: str = "", namespace: str = "", config: Document | None = None) -> Document:
    """Return the example's issuer with Pebble as its CA, and without the self check, after which cert-manager sleeps.

    With a namespace it is an Issuer, which has its own ACME account.
    """
    (found,) = example("ClusterIssuer")
    found["spec"]["acme"] |= {"server": pebble.url, "caBundle": b64encode(pebble.authority.read_bytes()).decode()}
    (solver,) = found["spec"]["acme"]["solvers"]
    solver["waitInsteadOfSelfCheck"] = "0s"
    if config is not None:
        solver["dns01"]["webhook"]["config"] = config
        solver["dns01"]["cnameStrategy"] = "Follow" if "recordName" in config else "None"
    if namespace:
        return found | {"kind": "Issuer", "metadata": {"namespace": namespace, "name": name}}
    return found | ({"metadata": {"name": name}} if name else {})


def certificate(namespace: str, by: Document, *names: str) -> Document:
    """Return a Certificate from the issuer `by`."""
    reference = {"kind": by["kind"], "name": by["metadata"]["name"]}
    name = f"{names[0].partition('.')[0]}-{reference['name']}"
    spec = {"secretName": name, "dnsNames": list(names), "issuerRef": reference}
    return {"apiVersion": API, "kind": "Certificate", "metadata": {"namespace": namespace, "name": name}, "spec": spec}


def issued_names(kube: Kube, wanted: Document) -> list[str]:
    """Return the sorted names of the certificate in a Certificate's Secret; none while there is no Secret."""
    if not (secret := kube.find("v1", "Secret", wanted["metadata"]["namespace"], wanted["spec"]["secretName"])):
        return []
    leaf = x509.load_pem_x509_certificates(b64decode(secret["data"]["tls.crt"]))[0]
    assert "Pebble" in leaf.issuer.rfc4514_string()
    names = leaf.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    return sorted(names.get_values_for_type(x509.DNSName))


def payload(action: str, challenge: Document, fqdn: str, zone: str) -> Document:
    """Return the body of cert-manager's call (its pkg/issuer/acme/dns). `fqdn` and `zone` end with a dot."""
    spec = challenge["spec"]
    is_shared = spec["issuerRef"]["kind"] == "ClusterIssuer"
    request = {
        "uid": "",
        "action": action,
        "type": "dns-01",
        "dnsName": spec["dnsName"],
        "key": spec["key"],
        "resourceNamespace": ACCOUNT if is_shared else challenge["metadata"]["namespace"],
        "resolvedFQDN": fqdn,
        "resolvedZone": zone,
        "allowAmbientCredentials": False,
        "config": spec["solver"]["dns01"]["webhook"].get("config"),
    }
    return {"apiVersion": "webhook.acme.cert-manager.io/v1alpha1", "kind": "ChallengePayload", "request": request}


def call(kube: Kube, body: Document) -> str:
    """Call the solver through the API server. Return its refusal, or "" for success. Raises KubeError."""
    response = kube.request("POST", SOLVER, body)["response"]
    return "" if response["success"] else str(response["status"]["message"] or "refused without a message")


def set_status(kube: Kube, document: Document, **status: object) -> None:
    """Change fields of an object's status."""
    kube.request("PATCH", f"{kube.path(*address(document))}/status", {"status": status}, content_type=MERGE)
