"""Checks the version that an object names: its Provider must have and serve it, and support the kind."""

from dataclasses import dataclass

from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.contract.targets import Target
from libdnsapi.contract.versions import Contract, VersionContract
from libdnsapi.dns.problems import Problem

PATH = "spec.provider"


@dataclass(frozen=True, slots=True)
class Declared:
    """The version that an object names, or why it cannot be used, and warnings."""

    version: VersionContract | None = None
    problems: tuple[Problem, ...] = ()
    warnings: tuple[str, ...] = ()


def served_version(reference: ProviderRef, target: Target, contract: Contract) -> Declared:
    """Return the served version for a new payload of this kind."""
    found = named_version(reference, contract)
    version = found.version
    if version is None:
        return found
    if not version.served:
        text = f'version "{version.name}" of Provider {reference.name} is not served; {_served(contract)}'
        return Declared(problems=(Problem(f"{PATH}.version", text),))
    if not covers(version, target):
        text = f'version "{version.name}" of Provider {reference.name} does not support the kind {target}'
        return Declared(problems=(Problem(f"{PATH}.version", text),))
    return Declared(version, warnings=_deprecation(reference, version, contract))


def named_version(reference: ProviderRef, contract: Contract) -> Declared:
    """Return the version that a reference names, served or not."""
    version = contract.version(reference.version)
    if version is None:
        text = f'Provider {reference.name} has no version "{reference.version}"; {_served(contract)}'
        return Declared(problems=(Problem(f"{PATH}.version", text),))
    return Declared(version)


def covers(version: VersionContract, target: Target) -> bool:
    """Return True if a version declares this kind."""
    match target:
        case Target.ZONE_CLASS:
            return version.has_zone_class
        case Target.ZONE:
            return version.has_zone
        case Target.RECORD_SET:
            return version.has_record_set


def _served(contract: Contract) -> str:
    names = [version.name for version in contract.provider.spec.versions if version.served]
    return f"served versions: {', '.join(names)}" if names else "it serves no version"


def _deprecation(reference: ProviderRef, version: VersionContract, contract: Contract) -> tuple[str, ...]:
    if not version.deprecated:
        return ()
    better = [v.name for v in contract.provider.spec.versions if v.served and not v.deprecated]
    hint = f"; use {', '.join(better)}" if better else ""
    return (f'version "{version.name}" of Provider {reference.name} is deprecated{hint}',)
