"""The built-in Providers as admission sees them."""

from functools import cache
from pathlib import Path

import yaml

from libdnsapi.api.dns.provider import Provider
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from webhook.validators.snapshot import Snapshot

CHARTS = Path(__file__).parents[2] / "charts/dnsapi/charts"


@cache
def admission(provider: str) -> Snapshot:
    declared = Provider.model_validate(yaml.safe_load((CHARTS / provider / "files/provider.yaml").read_text()))
    return Snapshot(contracts={declared.metadata.name: compile_contract(declared, InterpretingEngine())})
