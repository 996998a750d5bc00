"""Whatever admission takes is published as it was meant and read back as it was written, at every provider."""

import asyncio
from collections.abc import Callable, Iterable
from dataclasses import replace

import dns.message
import dns.name
import dns.rdata
import dns.tsig
import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from e2e.emulators.route53.errors import SyntaxProblemError
from e2e.emulators.route53.rdata import check_value, to_decimal_escapes
from e2e.emulators.route53.spelling import respell
from e2e.repetitions import repeated
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.engine.adapter import Dialect, NameChange, RecordKey, RecordSet, UnwritableError
from libdnsapi.testing.conformance import declared_types
from rfc2136_controller import updates
from rfc2136_controller.dialect import Rfc2136Dialect
from route53_controller.aws import shapes
from route53_controller.dialect import ROUTE53
from tests.cloudflare_controller.builders import DIALECT, DOMAIN, without_sockets
from tests.dialects import rdata_values
from tests.dialects.admission import CHARTS, admission
from tests.dialects.contents import SPECS, STORED_CAA, meant
from tests.webhook.objects import creation, record_set
from webhook.validators import recordset

Trip = tuple[RecordSet, Iterable[dns.rdata.Rdata]]
"""What the provider lists, and what it answers in DNS."""


def parsed(type_: str, text: str) -> dns.rdata.Rdata:
    return dns.rdata.from_text("IN", type_, text, origin=dns.name.root, relativize=False)


def through_cloudflare(desired: RecordSet) -> Trip:
    async def trip() -> RecordSet:
        await cf.create(desired)
        (listed,) = (await cf.read()).values()
        return listed

    cf = without_sockets()
    with asyncio.Runner(loop_factory=asyncio.new_event_loop) as runner:
        listed = runner.run(trip())
    texts = (f"{record.get('priority', '')} {record['content']}" for record in cf.zone.records.values())
    return listed, [parsed(desired.key.type, text) for text in texts]


def through_route53(desired: RecordSet) -> Trip:
    shape = shapes.record_set_shape(desired)
    values = [record["Value"] for record in shape["ResourceRecords"]]
    for value in values:
        check_value(shape["Type"], value)
    return shapes.record_set(shape), [parsed(shape["Type"], to_decimal_escapes(value)) for value in values]


def through_dns(desired: RecordSet) -> Trip:
    message = dns.message.Message(id=1)
    update = updates.message(DOMAIN, [NameChange(desired.key.name, (), (desired,))], dns.tsig.Key("key", "c2VjcmV0"))
    message.origin = update.origin
    message.answer.extend(update.update)
    (rrset,) = dns.message.from_wire(message.to_wire(want_shuffle=False)).answer
    key = RecordKey(rrset.name.to_text(omit_final_dot=True), rrset.rdtype.name)
    return RecordSet(key, rrset.ttl, tuple(rdata.to_text() for rdata in rrset)), rrset


PROVIDERS: dict[str, tuple[Dialect, Callable[[RecordSet], Trip]]] = {
    "cloudflare": (DIALECT, through_cloudflare),
    "route53": (ROUTE53, through_route53),
    "rfc2136": (Rfc2136Dialect(), through_dns),
}


def is_admitted(spec: dict[str, object], provider: str) -> bool:
    (name,) = admission(provider).contracts
    fields = {"a": None, "provider": {"name": name, "version": "v1alpha1"}, **spec}
    document = record_set(**{f"spec__{field}": value for field, value in fields.items()})
    return recordset.validate_spec(creation(document), admission(provider)).allowed


def as_item(spec: dict[str, object]) -> RecordSetItem:
    return RecordSetItem.model_validate({"recordSetNamespace": "app", "recordSetName": "r", **spec})


def check_trip(spec: dict[str, object], provider: str) -> None:
    dialect, through = PROVIDERS[provider]
    desired = dialect.desired(as_item(spec), DOMAIN)
    listed, answers = through(desired)
    published = {b"".join(rdata.strings) if spec["type"] == "TXT" else rdata.to_wire() for rdata in answers}
    assert published == meant(as_item(spec))
    assert dialect.matches(desired, listed)
    assert dialect.digest(desired) == dialect.digest(listed)


@pytest.mark.slow
@pytest.mark.parametrize("type_", SPECS)
@pytest.mark.parametrize("provider", repeated(PROVIDERS, first=["route53", "cloudflare"]))
@settings(max_examples=settings().max_examples // 2)
@given(data=st.data())
def test_what_admission_takes_is_read_back_as_written(provider: str, type_: str, data: st.DataObject) -> None:
    spec = data.draw(SPECS[type_])
    assume(is_admitted(spec, provider))
    check_trip(spec, provider)


@pytest.mark.sample(5)
@pytest.mark.slow
@pytest.mark.parametrize(
    ("provider", "type_"),
    [
        (provider, type_)
        for provider in ("route53", "rfc2136")
        for type_ in declared_types(CHARTS / provider / "files/provider.yaml")
        if type_ not in SPECS
    ],
)
@settings(max_examples=settings().max_examples // 2)
@given(data=st.data())
def test_rdata_that_admission_takes_is_read_back_with_its_meaning(
    provider: str, type_: str, data: st.DataObject
) -> None:
    spec = data.draw(rdata_values.RDATA_SPECS[type_])
    assume(is_admitted(spec, provider))
    (dialect, through), item = PROVIDERS[provider], as_item(spec)
    if provider == "rfc2136" and any(breaks_powerdns(parsed(type_, each)) for each in item.rdata.values):
        with pytest.raises(UnwritableError, match="PowerDNS"):
            dialect.desired(item, DOMAIN)
        return
    desired = dialect.desired(item, DOMAIN)
    if provider == "route53" and any(
        map(passes_a_limit_of_route53, (parsed(type_, each) for each in item.rdata.values))
    ):
        with pytest.raises(SyntaxProblemError, match=r"32767|keyNNNNN"):
            through(desired)
        return
    listed, answers = through(desired)
    assert set(map(rdata_values.carried, answers)) == {rdata_values.meant(type_, each) for each in item.rdata.values}
    other = [respell(type_, each) for each in listed.values] if provider == "route53" else item.rdata.values
    for found in (listed, replace(listed, values=tuple(other))):
        assert dialect.matches(desired, found)
        assert dialect.digest(desired) == dialect.digest(found)


def breaks_powerdns(rdata: dns.rdata.Rdata) -> bool:
    private = getattr(rdata, "params", {}).get(65280)
    return private is not None and not set(private.value).isdisjoint(b'";()')


def passes_a_limit_of_route53(rdata: dns.rdata.Rdata) -> bool:
    return rdata.rdtype.name in {"HTTPS", "SVCB"} and (rdata.priority > 32767 or 65280 in rdata.params)


@pytest.mark.slow
@pytest.mark.parametrize("provider", ["cloudflare", "rfc2136"])
@given(spec=STORED_CAA)
def test_a_stored_caa_value_outside_ascii_is_read_back_as_written(provider: str, spec: dict[str, object]) -> None:
    check_trip(spec, provider)


@given(spec=STORED_CAA)
def test_route53_refuses_such_a_value_before_anything_is_sent(spec: dict[str, object]) -> None:
    with pytest.raises(UnwritableError, match="only printable ASCII"):
        ROUTE53.desired(as_item(spec), DOMAIN)
