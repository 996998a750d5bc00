"""Finds the records that an Order of cert-manager would need from dnsapi's solver. Pure.

All namespaces share the ACME account of a ClusterIssuer. A certificate authority remembers which names an account has
proven (RFC 8555, 7.1.4), and then asks for no challenge. So without a check of Orders, every team could get a
certificate for a name that another team has proven.
"""

from collections.abc import Iterator, Mapping

from pydantic import Field

from libdnsapi._acme.challenge import CHALLENGES, ChallengeSolver
from libdnsapi._acme.placement import ChallengeRecord, Unsolvable, record_for
from libdnsapi.api.meta import KubernetesObject, ResourceType, WireModel
from libdnsapi.dns._targets import normalized
from libdnsapi.dns.names import is_address, is_subdomain

ORDERS = ResourceType(CHALLENGES.group, "v1", "Order", "orders")
CLUSTER_ISSUERS = ResourceType("cert-manager.io", "v1", "ClusterIssuer", "clusterissuers", namespaced=False)
MAX_NAMES = 500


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
        is_domain = common and not is_address(common)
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
    if len(order.spec.dns_names) > MAX_NAMES:
        yield Unsolvable(f"An Order may have at most {MAX_NAMES} names.")
        return
    for name in order.names:
        ranks = [solver.rank(name, order.metadata.labels) for solver in issuer.solvers]
        chosen = issuer.solvers[ranks.index(max(ranks))]
        if not any(ranks):
            yield Unsolvable(f"The ClusterIssuer has no solver for {name}.")
        elif chosen.ours:
            yield _unless_chosen_freely(record_for(namespace, name, chosen), chosen.selector, issuer)


def _unless_chosen_freely(
    record: ChallengeRecord | Unsolvable, selector: _Selector, issuer: AcmeIssuer
) -> ChallengeRecord | Unsolvable:
    """Refuse a `recordName` that a team can choose for any name by the labels of its Certificate."""
    has_labels = any(solver.selector.match_labels for solver in issuer.solvers)
    has_names = selector.dns_names or selector.dns_zones
    if isinstance(record, ChallengeRecord) and record.is_delegated and has_labels and not has_names:
        return Unsolvable("The ClusterIssuer's solver with config.recordName must select by dnsNames or dnsZones.")
    return record
