"""Checks the Provider version that an object names: it must exist, be served and support the kind."""

from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.contract.specs.versions import PATH, Declared, named_version, served_version
from libdnsapi.contract.targets import Target
from libdnsapi.dns.problems import Problem
from webhook.validators.snapshot import Snapshot

INSTALL = "install the provider package first"
NAMED = 12
"""The maximum number of Providers that a message names."""


def declared_version(reference: ProviderRef, target: Target, snapshot: Snapshot) -> Declared:
    """Return the served version for a new payload of this kind."""
    contract = snapshot.contracts.get(reference.name)
    return _missing(reference, snapshot) if contract is None else served_version(reference, target, contract)


def stored_version(reference: ProviderRef, snapshot: Snapshot) -> Declared:
    """Look up the Provider version that a reference names, served or not. A ledger may also name an old one."""
    contract = snapshot.contracts.get(reference.name)
    return _missing(reference, snapshot) if contract is None else named_version(reference, contract)


def _missing(reference: ProviderRef, snapshot: Snapshot) -> Declared:
    meant = [name for name in snapshot.providers if name.partition(".")[0] == reference.name.lower().partition(".")[0]]
    names = meant or snapshot.providers
    more = f" and {len(names) - NAMED} more" if len(names) > NAMED else ""
    there = f"write {'one of ' * (len(meant) != 1)}{', '.join(names[:NAMED])}{more}" if names else INSTALL
    return Declared(problems=(Problem(f"{PATH}.name", f'Provider "{reference.name}" does not exist; {there}'),))
