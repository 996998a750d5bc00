"""Cloudflare's own SDK as a second client: in strict mode it refuses answers that do not fit the API schema."""

import os
from collections.abc import AsyncIterator
from dataclasses import dataclass
from datetime import UTC, datetime

import cloudflare
import httpx
import pytest
from cloudflare.types.shared import ResponseInfo

from e2e.emulators.cloudflare.app import serving
from e2e.emulators.cloudflare.endpoints import ROUTES
from e2e.emulators.cloudflare.errors import CloudflareError
from e2e.emulators.cloudflare.world import World, Zone
from tests.cloudflare_controller.builders import ACCOUNT, DOMAIN, TOKEN
from tests.cloudflare_controller.examples import DS, EXAMPLES, SERVER, Example

WWW = f"www.{DOMAIN}"
A = {"name": WWW, "type": "A", "ttl": 300, "content": "192.0.2.1"}


@dataclass
class Session:
    world: World
    zone: Zone
    sdk: cloudflare.AsyncCloudflare

    async def batch(self, **lists: object) -> cloudflare.BaseModel:
        return await self.sdk.dns.records.batch(zone_id=self.zone.id, **lists)

    async def records(self, **query: object) -> list[cloudflare.BaseModel]:
        return [record async for record in self.sdk.dns.records.list(zone_id=self.zone.id, **query)]


@pytest.fixture
async def here(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[Session]:
    for name in [name for name in os.environ if name.startswith("CLOUDFLARE_")]:
        monkeypatch.delenv(name)  # the SDK would add a developer's own keys to its requests
    world = World()
    world.add_token(TOKEN, ACCOUNT, expires_on="2027-03-01T00:00:00Z")
    async with serving(world) as url, httpx.AsyncClient(trust_env=False) as client:
        sdk = cloudflare.AsyncCloudflare(
            api_token=TOKEN, base_url=url, http_client=client, max_retries=0, _strict_response_validation=True
        )
        yield Session(world, world.add_zone(DOMAIN, ACCOUNT, "pro"), sdk)


@pytest.mark.slow
async def test_every_endpoint_answers_as_the_schema_says(here: Session) -> None:
    sdk, token = here.sdk, here.world.tokens[TOKEN]
    verified = await sdk.user.tokens.verify()
    assert (verified.id, verified.status, verified.expires_on) == (token.id, "active", datetime(2027, 3, 1, tzinfo=UTC))
    assert [(one.id, one.type) async for one in sdk.accounts.list()] == [(ACCOUNT, "standard")]

    created = await sdk.zones.create(account={"id": ACCOUNT}, name="example.net", type="full")
    assert (created.name, created.status, created.account.id) == ("example.net", "pending", ACCOUNT)
    assert await sdk.zones.get(zone_id=created.id) == created
    assert [one async for one in sdk.zones.list(name="example.net", account={"id": ACCOUNT})] == [created]
    assert (await sdk.dns.dnssec.edit(zone_id=created.id, status="active")).status == "pending"
    assert (await sdk.dns.dnssec.edit(zone_id=created.id, status="disabled")).modified_on
    await sdk.dns.dnssec.delete(zone_id=created.id)
    assert (await sdk.dns.dnssec.get(zone_id=created.id)).modified_on is None
    assert not (await sdk.dns.settings.zone.get(zone_id=created.id)).multi_provider
    assert (await sdk.dns.settings.zone.edit(zone_id=created.id, multi_provider=True)).multi_provider
    assert (await sdk.zones.delete(zone_id=created.id)).id == created.id

    assert (await here.batch(posts=[A])).posts == await here.records(name={"exact": WWW})
    token.owned = True
    assert (await sdk.accounts.tokens.verify(account_id=ACCOUNT)).id == token.id
    assert len(here.world.calls) == len(ROUTES), "an endpoint was not called"


@pytest.mark.parametrize(
    "fields",
    [
        {"type": "A", "content": "192.0.2.1", "ttl": 1, "proxied": True},
        {"type": "AAAA", "content": "2001:db8::1", "comment": "für alle", "tags": ["team:dns", "legacy"]},
        {"type": "CNAME", "content": "x.example.net"},
        {"type": "TXT", "content": '"say \\"hi\\"" "more"'},
        {"type": "MX", "content": "mail.example.com", "priority": 10},
        {"type": "CAA", "data": {"flags": 128, "tag": "iodef", "value": "mailto:jürg@example.com"}},
        {"type": "NS", "content": "ns1.example.net"},
    ],
    ids=lambda fields: fields["type"],
)
async def test_every_type_is_created_listed_changed_and_deleted(fields: dict[str, object], here: Session) -> None:
    record = {"name": WWW, "ttl": 300, **fields}
    (created,) = (await here.batch(posts=[record])).posts
    assert type(created).__name__ == f"{fields['type']}Record"
    assert created.to_dict().items() >= record.items()
    assert await here.records() == [created]
    (patched,) = (await here.batch(patches=[{**record, "id": created.id, "comment": "new"}])).patches
    assert (patched.id, patched.comment) == (created.id, "new")
    assert (await here.batch(deletes=[{"id": created.id}])).deletes == [patched]
    assert await here.records() == []


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda example: example.type)
async def test_the_fields_of_data_are_those_of_the_schema_in_both_spellings(example: Example, here: Session) -> None:
    if example.type == "DS":
        here.world.put(here.zone, **SERVER)
    (created,) = (await here.batch(posts=[example.record()])).posts
    here.world.respells = True
    (listed,) = (record for record in await here.records() if record.id == created.id)
    assert created.to_dict().items() >= example.fields.items()
    for record in (created, listed):
        assert type(record).__name__ == f"{example.type}Record"
        if "data" in example.fields:
            assert record.data.to_dict().keys() == type(record.data).model_fields.keys()


async def test_a_list_can_show_other_spellings(here: Session) -> None:
    data = {"priority": 1, "target": "lb.example.net.", "value": 'alpn="h2,h3" key667="a b"'}
    await here.batch(posts=[{**A, "type": "HTTPS", "data": data}])
    here.world.respells = True
    (listed,) = await here.records()
    assert listed.data.to_dict() == {"priority": 1.0, "target": "LB.EXAMPLE.NET", "value": 'key667="a b" alpn=h2,h3'}


async def test_the_sdk_finds_the_end_of_a_list_over_several_pages(here: Session) -> None:
    await here.batch(posts=[{**A, "name": f"n{number}"} for number in range(12)])
    assert len({record.id for record in await here.records(per_page=5, order="name")}) == 12


async def test_strict_mode_notices_a_missing_field(here: Session) -> None:
    del here.world.put(here.zone, **A)["created_on"]
    with pytest.raises(cloudflare.APIResponseValidationError):
        await here.records()


def codes(error: cloudflare.APIStatusError) -> list[int]:
    """Return the codes of an error; the SDK itself does not check these answers, even in strict mode."""
    assert (error.body["success"], error.body["result"], error.body["messages"]) == (False, None, [])
    problems = [ResponseInfo.model_validate(each, strict=True) for each in error.body["errors"]]
    assert not any(problem.model_extra for problem in problems), "a field that the schema does not have"
    return [problem.code for problem in problems]


@pytest.mark.parametrize(
    ("lists", "kind", "code"),
    [
        ({"posts": [{**A, "content": "192.0.2.256"}]}, cloudflare.BadRequestError, 9005),
        ({"posts": [A, A]}, cloudflare.BadRequestError, 81058),
        ({"posts": [A, {**A, "type": "CNAME", "content": "x.example.net"}]}, cloudflare.BadRequestError, 81053),
        ({"posts": [DS.record(), SERVER]}, cloudflare.BadRequestError, 9999),
        ({"posts": [{**A, "type": "SRV", "content": "1 2 3 x.example.net"}]}, cloudflare.BadRequestError, 9000),
        ({"posts": [{**A, "type": "SRV", "data": {"port": 1}}]}, cloudflare.BadRequestError, 9101),
        ({"deletes": [{"id": "0" * 32}]}, cloudflare.NotFoundError, 81044),
    ],
)
async def test_a_refused_batch_is_an_error_of_the_schema(
    lists: dict[str, object], kind: type[cloudflare.APIStatusError], code: int, here: Session
) -> None:
    here.world.points = True
    with pytest.raises(kind) as raised:
        await here.batch(**lists)
    assert codes(raised.value) == [code]
    assert raised.value.errors[0].source.pointer.startswith(f"/{next(iter(lists))}/")


async def test_refused_calls_are_errors_of_the_schema(here: Session) -> None:
    async def refusal(kind: type[cloudflare.APIStatusError], zone_id: str = here.zone.id) -> list[int]:
        with pytest.raises(kind) as raised:
            await here.sdk.zones.get(zone_id=zone_id)
        return codes(raised.value)

    assert await refusal(cloudflare.NotFoundError, "0" * 32) == [1001]
    assert await refusal(cloudflare.PermissionDeniedError, here.world.add_zone("example.org", "b" * 32).id) == [9109]
    here.world.faults.append(("*", CloudflareError(500, 10001, "Internal error")))
    assert await refusal(cloudflare.InternalServerError) == [10001]
    here.world.tokens.clear()
    assert await refusal(cloudflare.AuthenticationError) == [1000]
    here.world.requests = 0
    assert await refusal(cloudflare.RateLimitError) == [971]
