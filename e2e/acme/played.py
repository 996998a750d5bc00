"""Plays cert-manager 1.21: a Certificate becomes an Order, its Challenges and a Secret (its pkg/controller/acmeorders).

It uses an issuer's first solver, creates no CertificateRequest, and does not repeat a refused Order.
"""

import threading
from base64 import b64encode
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import closing
from functools import partial
from pathlib import Path

from acme import crypto_util, messages
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from e2e.acme.challenges import Challenges, Pace
from e2e.acme.objects import ACME_API, API, address
from e2e.acme.pebble import Account, Pebble
from e2e.kube import Document, Kube

_KINDS = {"CertificateRequest": API, "ClusterIssuer": API, "Issuer": API, "Order": ACME_API, "Challenge": ACME_API}
_MOST_THREADS = 1000


def definitions() -> list[Document]:
    """Return CRDs with the names of cert-manager's, and without their schemas."""
    return [definition(kind, *api.split("/")) for kind, api in _KINDS.items()]


def definition(kind: str, group: str, version: str) -> Document:
    """Return the CRD of one kind, without a schema."""
    plural = f"{kind.lower()}s"
    schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
    served = {"name": version, "served": True, "storage": True, "schema": schema, "subresources": {"status": {}}}
    scope = "Cluster" if kind == "ClusterIssuer" else "Namespaced"
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{group}"},
        "spec": {"group": group, "scope": scope, "names": {"kind": kind, "plural": plural}, "versions": [served]},
    }


class Played:
    """Sends cert-manager's requests with its service account, in threads of this process."""

    def __init__(self, kubeconfig: Path, pebble: Pebble, pace: Pace) -> None:
        self._kubeconfig, self._pebble = kubeconfig, pebble
        self._challenges = Challenges(pebble.dns_port, pace)
        self._threads = ThreadPoolExecutor(_MOST_THREADS)
        self._accounts: dict[str, Account] = {}
        self._requests: dict[tuple[str, ...], tuple[Future[None], threading.Event]] = {}

    def request(self, certificate: Document) -> None:
        """Start to issue a Certificate. All ClusterIssuers share one ACME account."""
        owner = certificate["metadata"]["namespace"] if certificate["spec"]["issuerRef"]["kind"] == "Issuer" else ""
        if owner not in self._accounts:
            self._accounts[owner] = Account(self._pebble)
        withdrawn = threading.Event()
        running = self._threads.submit(self._issue, certificate, self._accounts[owner], withdrawn)
        self._requests[address(certificate)] = running, withdrawn

    def problem(self, certificate: Document) -> str:
        """Return why a request has failed, or ""."""
        running, _ = self._requests[address(certificate)]
        return str(running.exception() or "") if running.done() else ""

    def withdraw(self, certificate: Document) -> None:
        """Act as if the Certificate was deleted."""
        self._requests[address(certificate)][1].set()

    def close(self) -> None:
        """Withdraw all open requests, and end the threads."""
        for _, withdrawn in self._requests.values():
            withdrawn.set()
        wait([running for running, _ in self._requests.values()])
        self._threads.shutdown()
        self._challenges.close()
        for account in self._accounts.values():
            account.close()

    def _issue(self, certificate: Document, account: Account, withdrawn: threading.Event) -> None:
        metadata, spec = certificate["metadata"], certificate["spec"]
        key = ec.generate_private_key(ec.SECP256R1()).private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
        request = crypto_util.make_csr(key, spec["dnsNames"])
        wanted = {"request": b64encode(request).decode(), "issuerRef": spec["issuerRef"], "dnsNames": spec["dnsNames"]}
        with closing(Kube(self._kubeconfig)) as kube:
            order = kube.create({"apiVersion": ACME_API, "kind": "Order", "metadata": metadata, "spec": wanted})
            at_ca = account.order(request)
            pending = [one for one in at_ca.authorizations if one.body.status != messages.STATUS_VALID]
            solved = list(self._threads.map(partial(self._authorize, order, account, withdrawn), pending))
            if not withdrawn.is_set():
                data = {"tls.crt": account.finalize(at_ca), "tls.key": key.decode()}
                secret = {"metadata": metadata | {"name": spec["secretName"]}, "stringData": data}
                kube.apply({"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/tls", **secret})
            for challenge in solved:
                kube.delete(*address(challenge))

    def _authorize(
        self, order: Document, account: Account, withdrawn: threading.Event, pending: messages.AuthorizationResource
    ) -> Document:
        _, _, namespace, name = address(order)
        reference = order["spec"]["issuerRef"]
        owner = {"apiVersion": ACME_API, "kind": "Order", "name": name, "uid": order["metadata"]["uid"]}
        metadata = {
            "namespace": namespace,
            "generateName": f"{name}-",
            "ownerReferences": [owner | {"controller": True}],
        }
        with closing(Kube(self._kubeconfig)) as kube:
            solver = kube.get(API, reference["kind"], namespace, reference["name"])["spec"]["acme"]["solvers"][0]
            spec = account.challenge(pending) | {"type": "DNS-01", "issuerRef": reference, "solver": solver}
            challenge = kube.create({"apiVersion": ACME_API, "kind": "Challenge", "metadata": metadata, "spec": spec})
            self._challenges.solve(kube, challenge, partial(account.validate, pending), withdrawn)
        return challenge
