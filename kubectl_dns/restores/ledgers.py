"""The names of `objects.ledgers` that `plans` and the simulation still import from here."""

from kubectl_dns.objects.ledgers import Ledger, annotations, grouped, owner, readable

__all__ = ["Ledger", "annotations", "grouped", "owner", "readable"]
