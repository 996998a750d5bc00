"""Rules for the status of all kinds: generations, condition types and reasons, name servers and public data."""

from collections.abc import Callable, Iterable, Iterator

from libdnsapi.api.condition_types import KSTATUS_TYPES
from libdnsapi.api.conditions import Condition, ConditionType
from libdnsapi.api.dns.references import ProviderPublic
from libdnsapi.api.reasons import ReasonTable, is_known
from libdnsapi.contract.specs.payloads import size_problems
from libdnsapi.contract.targets import Target
from libdnsapi.contract.versions import Contract
from libdnsapi.dns.names import target_name_problem
from libdnsapi.dns.problems import Problem, all_at

ReasonCheck = Callable[[str, str, str], bool]
"""Returns True if a provider adds this reason. The arguments are condition type, status and reason."""


def no_additional_reasons(type_: str, status: str, reason: str) -> bool:
    """Return False, so that only core's own condition reasons are allowed."""
    del type_, status, reason
    return False


def additional_reasons(contract: Contract | None, target: Target, declared: str) -> ReasonCheck:
    """Return a function that checks the reasons of the object's version and of the storage version.

    Both are valid. A provider controller uses the storage version, and its reasons also appear on objects of older
    versions.
    """
    versions = [] if contract is None else [contract.version(declared), contract.storage]
    known = [version for version in versions if version is not None]
    return lambda type_, status, reason: any(v.reason_is_known(target, type_, status, reason) for v in known)


def generation_problems(path: str, observed: int | None, generation: int | None) -> Iterator[Problem]:
    """Yield a problem if a status refers to a generation that does not exist yet."""
    if observed is not None and generation is not None and observed > generation:
        yield Problem(
            f"{path}.observedGeneration", f"must be at most metadata.generation ({generation}), is {observed}"
        )


def condition_problems(
    path: str,
    conditions: Iterable[Condition],
    table: ReasonTable,
    generation: int | None,
    adds: ReasonCheck = no_additional_reasons,
) -> Iterator[Problem]:
    """Yield the problems of `<path>.conditions`.

    Generations are compared only if one is given. The items of a ledger have the generations of their RecordSets.
    """
    seen: set[str] = set()
    for position, condition in enumerate(conditions):
        here = f"{path}.conditions[{position}]"
        if condition.type in seen:
            yield Problem(f"{here}.type", f'"{condition.type}" stands twice')
        seen.add(condition.type)
        yield from _condition_problems(here, condition, table, adds)
        if generation is not None:
            yield from generation_problems(here, condition.observed_generation, generation)


def _condition_problems(path: str, condition: Condition, table: ReasonTable, adds: ReasonCheck) -> Iterator[Problem]:
    if condition.type in KSTATUS_TYPES and ConditionType.PROGRAMMED in table:  # it repeats another one's reason
        if not condition.is_true:
            yield Problem(f"{path}.status", "must be True; otherwise leave this condition out")
        return
    if condition.type not in table:
        yield Problem(f"{path}.type", f'"{condition.type}" is unknown; known types: {", ".join(sorted(table))}')
        return
    if condition.status not in {"True", "False", "Unknown"}:
        yield Problem(f"{path}.status", "must be True, False or Unknown")
        return
    known = is_known(table, condition.type, condition.status, condition.reason)
    if not known and not adds(condition.type, condition.status, condition.reason):
        text = f'"{condition.reason}" is not a valid reason for {condition.type}={condition.status}'
        yield Problem(f"{path}.reason", text)


def name_server_problems(path: str, names: Iterable[str] | None) -> Iterator[Problem]:
    """Yield the problems of `<path>.nameServers`: names must be canonical and unique."""
    seen: set[str] = set()
    for position, name in enumerate(names or ()):
        here = f"{path}.nameServers[{position}]"
        if wrong := target_name_problem(name):
            yield Problem(here, wrong)
        canonical = name.rstrip(".").lower()
        if canonical in seen:
            yield Problem(here, f'"{name}" is listed twice')
        seen.add(canonical)


def data_problems(
    path: str, public: ProviderPublic | None, target: Target, contract: Contract | None
) -> tuple[Problem, ...]:
    """Check `<path>.provider.data` against the storage version. Without one, there is nothing to check."""
    storage = None if contract is None else contract.storage
    if storage is None or public is None or public.data is None:
        return ()
    found = size_problems({"data": public.data})
    if found:
        return all_at(f"{path}.provider", found)
    return all_at(f"{path}.provider.data", storage.status_data_problems(target, public.data))
