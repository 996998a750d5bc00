"""Messages for a full name in `spec.name`, where a name relative to the Zone belongs.

They confirm the Zone's domain, so they are only for namespaces that the Zone admits.
"""

import re
from collections.abc import Iterable, Iterator

from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.domains import is_subdomain, relative_name
from libdnsapi.dns.names import canonical_spelling, record_name_problem
from libdnsapi.dns.problems import Problem
from libdnsapi.rules.access.policy import NAMESPACE_NOT_ALLOWED

FIELD = "spec.name"
DELETE_FIRST = "The name cannot be edited: if you have applied this RecordSet, delete it first"
"""Follows the advice to write another name, where the RecordSet is stored in spite of the mistake."""


def meant_name(spec: RecordSetSpec, domain: str) -> str | None:
    """Return the valid relative name for a full name in any spelling. None for other names."""
    name = canonical_spelling(spec.name)
    if not is_subdomain(name, domain):
        return None
    relative = relative_name(name, domain)
    return None if record_name_problem(relative, spec.type) else relative


def admits_namespace(refusal: str | None) -> bool:
    """Return True unless a Zone's policy has refused the namespace as a whole."""
    return refusal != NAMESPACE_NOT_ALLOWED


def explained_refusal(refusal: str, spec: RecordSetSpec, domain: str) -> str:
    """Return a Zone policy's refusal, with a hint if `spec.name` should be relative. It has no final full stop."""
    meant = meant_name(spec, domain) if admits_namespace(refusal) else None
    if meant is None:
        return refusal
    return f"{refusal}. {FIELD} is relative to the Zone; for {spec.name} write {meant}. {DELETE_FIRST}"


def with_meant_name(problems: Iterable[Problem], spec: RecordSetSpec, domain: str) -> Iterator[Problem]:
    """Yield a RecordSet's problems. For a misspelt full name, recommend the relative name, not another full one."""
    for problem in problems:
        meant = meant_name(spec, domain) if problem.path == FIELD else None
        wrong = re.split(r"[:,]", problem.message)[0]
        yield problem if meant is None else Problem(FIELD, f"{wrong}, and is relative to the Zone: write {meant}")
