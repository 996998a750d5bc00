"""A 404 counts only if a list confirms it."""

import pytest

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey, PartialObject, ResourceType
from libdnsapi.runtime.absence import forget_if_gone, unless_gone
from libdnsapi.runtime.errors import ConflictError, UnavailableError
from libdnsapi.runtime.rest import RawObject
from libdnsapi.runtime.store import Store
from libdnsapi.testing.faults import Fault, refused
from libdnsapi.testing.kubernetes import FakeKubernetes

KEY = ObjectKey("dns", "example-com")
FALSE_404 = refused(404, "NotFound", "the server could not find the requested resource")


def cache_object(api: FakeKubernetes) -> Store[PartialObject]:
    cache = Store(PartialObject)
    cache.observe(api.seed(ZONES, {"metadata": KEY._asdict()}))
    return cache


async def test_an_object_that_is_gone_leaves_the_cache_and_a_late_answer_does_not_bring_it_back() -> None:
    api = FakeKubernetes()
    cache = cache_object(api)
    late_answer = await api.get(ZONES, KEY)
    api.seed(ZONES, {"metadata": {"namespace": "other", "name": KEY.name}})
    await api.delete(ZONES, KEY)
    await forget_if_gone(api, ZONES, KEY, cache)
    cache.observe(late_answer)
    assert KEY not in cache


@pytest.mark.parametrize(
    ("list_answer", "raised"),
    [(None, ConflictError), (FALSE_404, ConflictError), (refused(503, "ServiceUnavailable"), UnavailableError)],
)
async def test_an_object_stays_in_the_cache_unless_a_list_lacks_it(
    list_answer: Exception | None, raised: type[Exception]
) -> None:
    api = FakeKubernetes()
    cache = cache_object(api)
    if list_answer is not None:
        api.fail(Fault(list_answer, "list"))
    with pytest.raises(raised):
        await forget_if_gone(api, ZONES, KEY, cache)
    assert KEY in cache


async def test_an_object_that_is_created_again_during_the_list_stays_in_the_cache() -> None:
    class CreatesAgain(FakeKubernetes):
        async def named(self, resource: ResourceType, name: str, *, namespace: str = "") -> list[RawObject]:
            found = await super().named(resource, name, namespace=namespace)
            cache.observe(self.seed(ZONES, {"metadata": KEY._asdict()}))
            return found

    api = CreatesAgain()
    cache = cache_object(api)
    await api.delete(ZONES, KEY)
    await forget_if_gone(api, ZONES, KEY, cache)
    assert cache.version(KEY) == api.version(ZONES, KEY) > 0


async def test_a_deletion_is_over_only_when_its_object_is_gone() -> None:
    async def delete() -> None:
        async with unless_gone(api, ZONES, KEY):
            await api.delete(ZONES, KEY)

    api = FakeKubernetes()
    cache_object(api)
    api.fail(Fault(FALSE_404, "delete"))
    with pytest.raises(ConflictError):
        await delete()
    await delete()
    await delete()
    assert api.keys(ZONES) == []
