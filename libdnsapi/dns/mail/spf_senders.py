"""Adds senders to an SPF policy, or removes them. All its other terms keep their order and spelling. Pure."""

import re
from collections.abc import Sequence

from libdnsapi.dns.mail import mail_texts, spf


def read_policy(text: str) -> str:
    """Return the SPF policy that a text stands for, or "". Vendors often give only their include:."""
    if re.match(r"[-+~?]?(include|ip4|ip6):", text, re.IGNORECASE):
        return f"{spf.VERSION} {text}"
    return text if mail_texts.read_version(text) == spf.VERSION else ""


def list_missing(policy: str, other: str) -> list[str]:
    """Return the senders of `other` that a policy lacks."""
    known = _index_senders(policy)
    return [term for meaning, term in _index_senders(other).items() if meaning not in known]


def merge(policy: str, other: str) -> tuple[str, list[str]]:
    """Return a policy with the senders of `other`, and the terms that it does not take. Raises ValueError."""
    if problem := spf.find_problem(other) or spf.find_syntax_error(policy):
        raise ValueError(problem)
    terms = policy.split()
    new = list_missing(policy, other)
    decided = {meaning.lstrip("-~?") for meaning in _index_senders(policy)}
    if contested := [term for term in new if _normalise(term).lstrip("-~?") in decided]:
        raise ValueError(f"the policy already has {contested[0]} with another qualifier")
    # The first match counts, so new senders come last, and change nothing for the old ones.
    end = max((terms.index(term) for term in spf.list_senders(policy)), default=0) + 1
    terms[end:end] = new
    return " ".join(terms) if new else policy, _omit(other.split(), terms)


def subtract(policy: str, other: str) -> str:
    """Return a policy without the senders of `other`. It stays as it is unless it has all of them."""
    terms = _omit(policy.split(), list(_index_senders(other).values()))
    return policy if list_missing(policy, other) or terms == policy.split() else " ".join(terms)


def _omit(terms: Sequence[str], others: Sequence[str]) -> list[str]:
    meanings = set(map(_normalise, others))
    return [term for term in terms if _normalise(term) not in meanings]


def _index_senders(policy: str) -> dict[str, str]:
    """Return the senders by their meaning. A redirect= that takes effect permits the same ones as an include:."""
    senders = spf.list_senders(policy)
    by_name = {spf.read_name(term): term for term in policy.split()}
    if "redirect" in by_name and "all" not in by_name:
        senders.append(f"include:{by_name['redirect'].partition('=')[2]}")
    return {_normalise(term): term for term in senders}


def _normalise(term: str) -> str:
    one_address = "/128" if spf.read_name(term) == "ip6" else "/32"
    return term.lower().removeprefix("+").removesuffix(one_address).removesuffix(".")
