"""cert-manager's Challenge and the solver that it names, with only the fields that dnsapi reads."""

from pydantic import Field, JsonValue

from libdnsapi.api.meta import KubernetesObject, ResourceType, WireModel
from libdnsapi.api.names import GROUP, VERSION

SOLVER = ResourceType(f"acme.{GROUP}", VERSION, "ChallengePayload", "recordset", namespaced=False)
"""The resource that cert-manager creates to call the solver.

Issuers name its group as `groupName`, and its plural as `solverName`.
"""
API_SERVICE = f"{SOLVER.version}.{SOLVER.group}"
CHALLENGES = ResourceType("acme.cert-manager.io", "v1", "Challenge", "challenges")
FINAL_STATES = frozenset({"valid", "invalid", "expired", "errored"})


class WebhookSolver(WireModel):
    """A solver outside of cert-manager. `config` is any JSON, because cert-manager does not check it."""

    group_name: str = ""
    solver_name: str = ""
    config: JsonValue = None


class Dns01Solver(WireModel):
    """How a DNS-01 challenge is solved."""

    webhook: WebhookSolver | None = None
    cname_strategy: str = ""


class ChallengeSolver(WireModel):
    """One of an issuer's solvers. A Challenge has a copy of it."""

    dns01: Dns01Solver | None = None
    wait_instead_of_self_check: str | None = None
    """If set, cert-manager does not look for the token itself before the certificate authority does."""

    @property
    def ours(self) -> WebhookSolver | None:
        """The settings of dnsapi's solver, or None if this is another one."""
        found = self.dns01.webhook if self.dns01 else None
        return found if found and (found.group_name, found.solver_name) == (SOLVER.group, SOLVER.plural) else None


class ChallengeSpec(WireModel):
    """The name to prove, without the `*.` of a wildcard, and the TXT value that proves it."""

    dns_name: str = ""
    key: str = ""
    solver: ChallengeSolver = Field(default_factory=ChallengeSolver)


class ChallengeStatus(WireModel):
    """cert-manager sets `processing` while it works on a Challenge, and `presented` once the solver has succeeded."""

    processing: bool = False
    presented: bool = False
    state: str = ""
    reason: str = ""


class Challenge(KubernetesObject):
    """A cert-manager Challenge, which proves control of one DNS name. It is in its Certificate's namespace."""

    spec: ChallengeSpec = Field(default_factory=ChallengeSpec)
    status: ChallengeStatus = Field(default_factory=ChallengeStatus)

    @property
    def is_open(self) -> bool:
        """True if dnsapi should publish this Challenge's TXT value now."""
        is_over = self.metadata.deleting or self.status.state in FINAL_STATES
        return self.spec.solver.ours is not None and self.status.processing and not is_over
