"""Finds the records that a namespace must be allowed to write for an Order of cert-manager. Pure.

All namespaces share the ACME account of a ClusterIssuer, and so do all ClusterIssuers with the same key. A certificate
authority remembers which names an account has proven (RFC 8555, 7.1.4), and then asks for no challenge, whichever
solver the Order would get. So without a check of Orders, every team could get a certificate for a name that another
team has proven.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from libdnsapi.acme.challenge import CHALLENGES
from libdnsapi.acme.issuers import AcmeIssuer, Issuer, IssuerSolver
from libdnsapi.acme.placement import ChallengeRecord, Unsolvable, record_for
from libdnsapi.api.meta import KubernetesObject, ResourceType, WireModel
from libdnsapi.dns.names import is_address
from libdnsapi.dns.targets import normalized

ORDERS = ResourceType(CHALLENGES.group, "v1", "Order", "orders")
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


def ordered_record(namespace: str, name: str, order: Order, issuer: AcmeIssuer) -> ChallengeRecord | Unsolvable | None:
    """Return the record for a name of an Order, or None if dnsapi's solver would not get the name."""
    if not issuer.has_our_solver:
        return None
    if (chosen := issuer.solver_for(name, order.metadata.labels)) is None:
        return Unsolvable(f"The ClusterIssuer has no solver for {name}.")
    if not chosen.ours:
        return None
    record = record_for(namespace, name, chosen)
    if _is_chosen_freely(record, chosen, issuer):
        return Unsolvable("The ClusterIssuer's solver with config.recordName must select by dnsNames or dnsZones.")
    return record


def _is_chosen_freely(record: ChallengeRecord | Unsolvable, solver: IssuerSolver, issuer: AcmeIssuer) -> bool:
    """Return True for a `recordName` that a team can choose for any name by the labels of its Certificate."""
    has_labels = any(other.selector.match_labels for other in issuer.solvers)
    return isinstance(record, ChallengeRecord) and record.is_delegated and has_labels and not solver.selector.has_names


@dataclass(frozen=True, slots=True)
class Proof:
    """A way in which an ACME account can prove a name through dnsapi: a ClusterIssuer, and its solver's record."""

    issuer: str
    record: ChallengeRecord | Unsolvable
    has_names: bool

    @property
    def rank(self) -> int:
        """How surely this record decides about the name.

        A CNAME to `recordName` may not exist. A broken solver may have worked before, so it counts if no other does.
        """
        if isinstance(self.record, Unsolvable):
            return 0
        if self.record.is_delegated:
            return 2 if self.has_names else 1
        return 4 if self.record.zone and self.record.zone.namespace else 3


Usable = Callable[[ChallengeRecord], ChallengeRecord | Unsolvable | None]
"""Returns the record if some namespace could prove a name with it, None if none could, or else why that is unknown."""


def deciding_proofs(namespace: str, name: str, account: Sequence[Issuer], usable: Usable) -> list[Proof]:
    """Return the ways in which any team may have proven a name for this account. The namespace needs each record."""
    proofs = [*_proofs(namespace, name, account, usable)]
    best = max((proof.rank for proof in proofs), default=0)
    return [proof for proof in proofs if proof.rank == best]


def _proofs(namespace: str, name: str, account: Sequence[Issuer], usable: Usable) -> Iterator[Proof]:
    for issuer in account:
        for solver in issuer.acme.our_solvers_for(name):
            record = record_for(namespace, name, solver)
            if _is_chosen_freely(record, solver, issuer.acme):  # Nobody is admitted with such a solver.
                continue
            if found := record if isinstance(record, Unsolvable) else usable(record):
                yield Proof(issuer.metadata.name, found, solver.selector.has_names)


def shared_refusal(name: str, ordered_from: Issuer, proof: Proof, reason: Unsolvable) -> Unsolvable:
    """Return the refusal of a name that the Order itself would not prove with the refused record."""
    own = ordered_from.metadata.name
    if proof.issuer == own:
        return Unsolvable(
            f"With other labels, ClusterIssuer {own} proves {name} through dnsapi, and the certificate authority "
            "reuses that proof. Use a ClusterIssuer with another privateKeySecretRef, or correct this: "
            f"{reason.message}"
        )
    return Unsolvable(
        f"ClusterIssuer {own} shares its ACME account with {proof.issuer}, which proves {name} through dnsapi. "
        f"Ask the owner of {own} for a new key in its privateKeySecretRef, or correct this: {reason.message}"
    )
