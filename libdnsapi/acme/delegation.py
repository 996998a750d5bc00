"""Finds the Challenges whose delegation by CNAME cannot work. Nobody would look for their tokens. Pure."""

from libdnsapi.acme.challenge import Challenge
from libdnsapi.acme.placement import ChallengeRecord, record_of
from libdnsapi.dns.targets import normalized

NO_CNAME = "CNAMEMissing"
"""The code with which the solver's refusal begins if cert-manager has followed no CNAME.

Only the solver learns that, and it writes nothing. cert-manager stores its answer in the Challenge's `status.reason`.
"""


def refusal_code(record: ChallengeRecord, dns_name: str, resolved: str) -> str:
    """Return how to begin the refusal of a call for another name than the record's.

    A CNAME to another name gets no code. It may come from a wildcard record, which the token itself ends.
    """
    return f"{NO_CNAME}: " if record.is_delegated and normalized(resolved) == _own_name(dns_name) else ""


def needs_token(challenge: Challenge) -> bool:
    """Return True if a Challenge is open, unless cert-manager looks for its token at another name."""
    record, solver, status = record_of(challenge), challenge.spec.solver.dns01, challenge.status
    if not challenge.is_open or solver is None or not isinstance(record, ChallengeRecord):
        return False
    if status.presented or record.fqdn == _own_name(challenge.spec.dns_name):
        return True
    return solver.cname_strategy == "Follow" and f"{NO_CNAME}: " not in status.reason


def _own_name(dns_name: str) -> str:
    return normalized(f"_acme-challenge.{dns_name.removeprefix('*.')}")
