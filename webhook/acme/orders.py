"""Finds the records that an Order of cert-manager would need from dnsapi's solver. Pure.

All namespaces share the ACME account of a ClusterIssuer. A certificate authority remembers which names an account has
proven (RFC 8555, 7.1.4), and then asks for no challenge. So without a check of Orders, every team could get a
certificate for a name that another team has proven.
"""

from collections.abc import Iterator, Mapping

from pydantic import Field

from libdnsapi._acme.challenge import CHALLENGES, ChallengeSolver
from libdnsapi._acme.placement import ChallengeRecord, Unsolvable, normalized, record_for
from libdnsapi.api.meta import KubernetesObject, ResourceType, WireModel
from libdnsapi.dns.names import is_address, is_subdomain

ORDERS = ResourceType(CHALLENGES.group, "v1", "Order", "orders")
CLUSTER_ISSUERS = ResourceType("cert-manager.io", "v1", "ClusterIssuer", "clusterissuers", namespaced=False)


class _OrderSpec(WireModel):
    common_name: str = ""
    dns_names: tuple[str, ...] = ()


class Order(KubernetesObject):
    """The request for one certificate. It has the labels of its Certificate."""

    spec: _OrderSpec

    @property
    def names(self) -> list[str]:
        """The DNS names that the certificate authority is asked for."""
        common = self.spec.common_name
        is_domain = "." in common and " " not in common and not is_address(common)
        return sorted({normalized(name) for name in (*self.spec.dns_names, *([common] if is_domain else []))})


class _Selector(WireModel):
    dns_names: tuple[str, ...] = ()
    dns_zones: tuple[str, ...] = ()
    match_labels: dict[str, str] = Field(default_factory=dict)


class _IssuerSolver(ChallengeSolver):
    selector: _Selector = Field(default_factory=_Selector)

    def rank(self, name: str, labels: Mapping[str, str]) -> tuple[int, ...]:
        """Return how well the solver fits a name, or () if it does not. cert-manager takes the first of the best."""
        names, zones, wanted = self.selector.dns_names, self.selector.dns_zones, self.selector.match_labels
        longest = max((len(zone) for zone in map(normalized, zones) if is_subdomain(name, zone)), default=0)
        is_selected = (not names or name in names) and (not zones or longest) and wanted.items() <= labels.items()
        can_prove = self.dns01 is not None or not name.startswith("*.")
        return (bool(names), longest, len(wanted)) if is_selected and can_prove else ()


class AcmeIssuer(WireModel):
    """The field `spec.acme` of a ClusterIssuer."""

    solvers: tuple[_IssuerSolver, ...] = ()


def ordered_records(namespace: str, order: Order, issuer: AcmeIssuer) -> Iterator[ChallengeRecord | Unsolvable]:
    """Yield a record for each name that dnsapi's solver would get. A name that no solver would get is unsolvable."""
    if not any(solver.ours for solver in issuer.solvers):
        return
    for name in order.names:
        ranks = [solver.rank(name, order.metadata.labels) for solver in issuer.solvers]
        chosen = issuer.solvers[ranks.index(max(ranks))]
        if not any(ranks):
            yield Unsolvable(f"The ClusterIssuer has no solver for {name}.")
        elif chosen.ours:
            yield record_for(namespace, name, chosen)
