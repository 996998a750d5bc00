"""Route 53's Provider, members of its groups, and the webhook's refusals of them."""

from pathlib import Path

from pydantic import JsonValue

from kubectl_dns.generated.built_in import PROVIDERS
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import ROUTE53_PROVIDER
from libdnsapi.contract.cel.interpreter import InterpretingEngine
from libdnsapi.contract.versions import compile_contract
from tests.webhook.objects import creation, record_set
from webhook.answer import message
from webhook.validators import recordset
from webhook.validators.snapshot import Snapshot

BUILT_IN = Snapshot(
    contracts={
        name: compile_contract(Provider.model_validate(each), InterpretingEngine()) for name, each in PROVIDERS.items()
    }
)
ALIASED: JsonObject = {"spec__ttl": None, "spec__a": None}
FILE = Path(__file__).parents[2] / "charts" / "dnsapi" / "charts" / "route53" / "files" / "provider.yaml"
REFERENCE: JsonValue = {"name": ROUTE53_PROVIDER, "version": "v1alpha1"}


def member(
    identifier: str | None, options: JsonValue, provider: str = ROUTE53_PROVIDER, **more: JsonValue
) -> JsonObject:
    reference: JsonValue = {"name": provider, "version": "v1alpha1"}
    return record_set(spec__provider=reference, spec__setIdentifier=identifier, spec__options=options, **more)


def refusal(document: JsonObject) -> str:
    return message(recordset.validate_spec(creation(document), BUILT_IN).problems)
