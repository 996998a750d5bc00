"""`server` is a secondary that forwards updates, so reads lag behind writes."""

import pytest

from e2e.nameservers.bind import BindSecondary
from e2e.nameservers.rfc2136_service import service
from libdnsapi.engine.errors import Cause, Failure, ServiceError
from tests.dns_servers.client import look, stranger, zone_id
from tests.rfc2136_controller.records import DOMAIN, create, record_set, replace


@pytest.mark.parametrize("what", ["creation", "edit", "deletion"])
async def test_what_the_secondary_does_not_show_yet_is_never_overwritten(secondary: BindSecondary, what: str) -> None:
    client, primary = service(secondary), secondary.primary
    old, new = record_set(what, "A", "192.0.2.1"), record_set(what, "A", "192.0.2.2")
    change = {"creation": create(new), "edit": replace(old, new), "deletion": replace(old)}[what]
    if change.before:
        await client.submit(zone_id(secondary), [create(old)])
        secondary.catch_up(DOMAIN)
    stranger(primary, change.name, "A", "198.51.100.1")
    assert await look(client, secondary, change.name) == change.before

    with pytest.raises(ServiceError) as caught:
        await client.submit(zone_id(secondary), [create(record_set(f"{what}-free", "A", "192.0.2.1")), change])
    assert caught.value.failure is Failure.BATCH_REFUSED
    assert [(refusal.name, refusal.cause) for refusal in caught.value.refusals] == [(change.name, Cause.STALE)]
    assert await look(service(primary), primary, change.name) == (record_set(what, "A", "198.51.100.1", ttl=60),)
