"""Prepares a stack for certificates: the solver, the example's Zone and ClusterIssuer, Pebble and cert-manager."""

from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, replace

from e2e.acme import objects, pebble, played, real, resolver
from e2e.acme.challenges import QUICK, Pace
from e2e.acme.objects import ACCOUNT, ACME_API
from e2e.claims import DNS
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack import Stack, acme, demo, installation
from e2e.suite.manifests import namespace
from libdnsapi.api.names import ACME_CHALLENGE_LABEL

_RBAC = "rbac.authorization.k8s.io"
_RULES = (
    {"apiGroups": ["cert-manager.io", "acme.cert-manager.io"], "resources": ["*"], "verbs": ["*"]},
    {"apiGroups": [""], "resources": ["secrets", "events"], "verbs": ["*"]},
    {
        "apiGroups": ["", "networking.k8s.io"],
        "resources": ["pods", "services", "ingresses"],
        "verbs": ["list", "watch"],
    },
)
"""cert-manager's own rights. The right to call the solver must come from our chart."""


@dataclass(frozen=True)
class Site:
    """A prepared stack. `kube` has the administrator's rights, and `issuer` is the example's ClusterIssuer."""

    stack: Stack
    kube: Kube
    pebble: pebble.Pebble
    cert_manager: played.Played | real.Real
    issuer: Document

    def await_issued(self, certificate: Document) -> None:
        """Wait until the Secret has a certificate for exactly the wanted names."""
        eventually(
            lambda: objects.issued_names(self.kube, certificate) or self.reasons(certificate),
            lambda names: names == sorted(certificate["spec"]["dnsNames"]),
            what="an issued certificate",
        )

    def await_reason(self, certificate: Document, words: str) -> str:
        """Wait for a reason with these words, and return it."""
        found = eventually(lambda: self.reasons(certificate), lambda seen: words in "\n".join(seen), what=repr(words))
        return next(one for one in found if words in one)

    def reasons(self, certificate: Document) -> list[str]:
        """Return what the team reads on its Challenges and on its request."""
        challenges = self.kube.list(ACME_API, "Challenge", certificate["metadata"]["namespace"])
        return [
            *(one.get("status", {}).get("reason", "") for one in challenges),
            self.cert_manager.problem(certificate),
        ]

    def record_sets(self, team: str = "") -> list[Document]:
        """Return the RecordSets that were made from Challenges."""
        found = self.kube.list(DNS, "RecordSet", team)
        return [one for one in found if ACME_CHALLENGE_LABEL in one["metadata"].get("labels", {})]

    def tokens(self, name: str) -> list[str]:
        """Return the TXT values that the CA sees for a name."""
        return resolver.values(self.pebble.dns_port, f"_acme-challenge.{name}")

    def await_clean(self, *names: str) -> None:
        """Wait until no Challenge and none of their RecordSets is left, and these names have no token."""
        eventually(
            lambda: [self.kube.list(ACME_API, "Challenge"), self.record_sets(), *map(self.tokens, names)],
            lambda left: not any(left),
            what="the end of all challenges",
        )


@contextmanager
def prepared(stack: Stack, dns_port: int, pace: Pace = QUICK, *, cluster_port: int = 0) -> Iterator[Site]:
    """Prepare a stack. Pebble asks the name server at `dns_port`, and so does cert-manager without `cluster_port`.

    They must not share a cache: cert-manager asks for a token's name before the token exists.
    """
    with closing(stack.kube()) as kube:
        installation.definitions(kube, real.definitions() if real.program() else played.definitions())
        kube.apply_all([namespace(ACCOUNT), *_rights()])
        kubeconfig = stack.control_plane.kubeconfig_for(ACCOUNT, ACCOUNT, stack.layout.kubeconfig(ACCOUNT))
        authority = pebble.start(stack.layout, dns_port)
        issuer = kube.apply(objects.issuer(authority))
        stack = acme.enable(stack, kube)
        demo.apply_and_wait(kube, objects.example("Namespace", "Route53Identity", "ZoneClass", "Zone"))
        seen = replace(authority, dns_port=cluster_port or dns_port)
        program = (
            real.Real(stack.layout, kube, seen.dns_port) if real.program() else played.Played(kubeconfig, seen, pace)
        )
        with closing(program):
            yield Site(stack, kube, authority, program, issuer)


def _rights() -> list[Document]:
    account, named = (
        {"namespace": ACCOUNT, "name": ACCOUNT},
        {"apiVersion": f"{_RBAC}/v1", "metadata": {"name": ACCOUNT}},
    )
    role = {"apiGroup": _RBAC, "kind": "ClusterRole", "name": ACCOUNT}
    return [
        {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": account},
        {**named, "kind": "ClusterRole", "rules": _RULES},
        {**named, "kind": "ClusterRoleBinding", "roleRef": role, "subjects": [{"kind": "ServiceAccount", **account}]},
    ]
