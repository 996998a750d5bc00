"""Providers that cannot switch signing refuse `spec.dnssec.state`."""

from pathlib import Path

import pytest
import yaml

from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.meta import JsonObject
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from tests.webhook.objects import creation, zone
from webhook.answer import message
from webhook.validators.snapshot import Snapshot
from webhook.validators.zone import validate_spec


@pytest.mark.parametrize("package", ["rfc2136_controller", "bridge_controller", "azure_controller"])
@pytest.mark.parametrize("dnssec", [None, {}, {"state": "Signed"}, {"state": "Unsigned"}])
def test_only_a_state_is_refused_and_the_message_has_its_path(package: str, dnssec: JsonObject | None) -> None:
    file = Path(__file__).parents[3] / "providers" / package / "provider.yaml"
    provider = Provider.model_validate(yaml.safe_load(file.read_text()))
    name, field = provider.metadata.name, {} if dnssec is None else {"spec__dnssec": dnssec}
    snapshot = Snapshot(contracts={name: compile_contract(provider, InterpretingEngine())})
    answer = validate_spec(creation(zone(spec__provider={"name": name, "version": "v1alpha1"}, **field)), snapshot)
    assert (answer.allowed, "spec.dnssec.state" in message(answer.problems)) == (not dnssec, bool(dnssec))
    cannot_work = dnssec == {} and package != "rfc2136_controller"
    assert any("spec.dnssec cannot work" in warning for warning in answer.warnings) is cannot_work
