"""cert-manager's issuers: which solver gets a name, and which issuers are one account at the certificate authority.

The rules are those of cert-manager 1.21 (its pkg/util/solverpicker, pkg/controller/acmeorders/selectors and
pkg/issuer/acme). Pure.
"""

from collections.abc import Mapping
from functools import cached_property
from urllib.parse import urlsplit

from pydantic import Field

from libdnsapi.acme.challenge import ChallengeSolver
from libdnsapi.api.meta import JsonObject, KubernetesObject, ResourceType, WireModel

CLUSTER_ISSUERS = ResourceType("cert-manager.io", "v1", "ClusterIssuer", "clusterissuers", namespaced=False)
ISSUERS = ResourceType("cert-manager.io", "v1", "Issuer", "issuers")
_HTTPS_PORT = 443

Labels = frozenset[tuple[str, str]]


class SolverSelector(WireModel):
    """The names and Certificates that a solver is for. An empty field selects all."""

    dns_names: tuple[str, ...] = ()
    dns_zones: tuple[str, ...] = ()
    match_labels: dict[str, str] = Field(default_factory=dict)

    @property
    def has_names(self) -> bool:
        """True if it limits the names. Labels limit nobody, because teams choose their own."""
        return bool(self.dns_names or self.dns_zones)

    @cached_property
    def labels(self) -> Labels:
        """The entries of `matchLabels`."""
        return frozenset(self.match_labels.items())

    @cached_property
    def names(self) -> frozenset[str]:
        """The entries of `dnsNames`."""
        return frozenset(self.dns_names)

    @cached_property
    def _zones(self) -> frozenset[bytes]:
        # cert-manager ignores the case of ASCII letters only, and an entry with a final dot contains no name.
        return frozenset(zone.encode().lower() for zone in self.dns_zones)

    def measure_zone(self, name: str) -> int:
        """Return the number of labels in the longest entry of `dnsZones` that contains the name, or 0."""
        parts = name.encode().split(b".") if self.dns_zones else []
        for start in range(len(parts)):
            if b".".join(parts[start:]) in self._zones:
                return len(parts) - start
        return 0


class IssuerSolver(ChallengeSolver):
    """An entry of `spec.acme.solvers`."""

    http01: JsonObject | None = None
    selector: SolverSelector = Field(default_factory=SolverSelector)

    def rank(self, name: str, labels: Mapping[str, str]) -> tuple[int, ...]:
        """Return how well the solver fits a name, or () if it does not."""
        names, zones, wanted = self.selector.names, self.selector.dns_zones, self.selector.match_labels
        longest = self.selector.measure_zone(name)
        is_selected = (not names or name in names) and (not zones or longest) and wanted.items() <= labels.items()
        can_prove = self.dns01 is not None or (self.http01 is not None and not name.startswith("*."))
        return (bool(names), longest, len(wanted)) if is_selected and can_prove else ()


class _KeyRef(WireModel):
    name: str = ""
    key: str = ""


class AcmeIssuer(WireModel):
    """The field `spec.acme` of an issuer."""

    server: str = ""
    private_key_secret_ref: _KeyRef = Field(default_factory=_KeyRef)
    solvers: tuple[IssuerSolver, ...] = ()

    @property
    def has_our_solver(self) -> bool:
        """True if one of the solvers is dnsapi's."""
        return any(solver.ours for solver in self.solvers)

    def solver_for(self, name: str, labels: Mapping[str, str]) -> IssuerSolver | None:
        """Return the solver for a name in lower case and without a final dot: the first of those that fit best."""
        best = max(self.solvers, key=lambda solver: solver.rank(name, labels), default=None)
        return best if best and best.rank(name, labels) else None

    def our_solvers_for(self, name: str) -> list[IssuerSolver]:
        """Return dnsapi's solvers that get a name with some labels. If any labels lead to a solver, its own do."""
        # An issuer may have a solver for each team's label, so each solver is ranked only once.
        ranks = [solver.rank(name, solver.selector.match_labels) for solver in self.solvers]
        best_first = sorted(range(len(ranks)), key=ranks.__getitem__, reverse=True)
        best: dict[Labels, tuple[int, IssuerSolver]] = {}
        for order, place in enumerate(best_first):
            solver = self.solvers[place]
            if ranks[place]:
                best.setdefault(solver.selector.labels, (order, solver))

        chosen = []
        for rivals in self._rival_labels:
            if fitting := [best[labels] for labels in rivals if labels in best]:
                _, solver = min(fitting)
                chosen.append(solver)
        return [solver for solver in chosen if solver.ours]

    @cached_property
    def _rival_labels(self) -> list[list[Labels]]:
        """For the labels of each of dnsapi's solvers: the labels of all solvers that such a Certificate fits."""
        choices = dict.fromkeys(solver.selector.labels for solver in self.solvers if solver.ours)
        known = {solver.selector.labels for solver in self.solvers}
        return [list(filter(labels.issuperset, known)) for labels in choices]


class _IssuerSpec(WireModel):
    acme: AcmeIssuer | None = None


class _Registration(WireModel):
    uri: str = ""
    last_private_key_hash: str = ""


class _IssuerStatus(WireModel):
    acme: _Registration = Field(default_factory=_Registration)


class Issuer(KubernetesObject):
    """An Issuer or a ClusterIssuer."""

    spec: _IssuerSpec = Field(default_factory=_IssuerSpec)
    status: _IssuerStatus = Field(default_factory=_IssuerStatus)

    @property
    def acme(self) -> AcmeIssuer:
        """Its ACME settings. An issuer of another type has no solvers."""
        return self.spec.acme or AcmeIssuer()

    def shares_account(self, other: Issuer) -> bool:
        """Return True if both issuers use one ACME account: the same key at the same certificate authority."""
        return not self.account.isdisjoint(other.account)

    @property
    def account(self) -> set[tuple[str, ...]]:
        """The facts of which each identifies its account. The status also shows a key in a second Secret."""
        if self.spec.acme is None:
            return set()
        secret, registered = self.acme.private_key_secret_ref, self.status.acme
        server, digest = _origin(self.acme.server), registered.last_private_key_hash
        path = registered.uri.partition("//")[2].partition("/")[2]  # The same under each host name of a server.
        facts = {
            ("secret", server, self.metadata.namespace, secret.name, secret.key or "tls.key"): secret.name,
            ("key", server, digest): digest,
            ("url", registered.uri): registered.uri,
            ("path", path, digest): path and digest,
        }
        return {fact for fact, is_known in facts.items() if is_known}


def _origin(url: str) -> str:
    try:
        parts = urlsplit(url)
        return f"{(parts.hostname or '').removesuffix('.')}:{parts.port or _HTTPS_PORT}"
    except ValueError:
        return url
