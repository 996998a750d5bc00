"""The series of an identity end with it."""

from e2e.interop.bridge_adapter import adapter
from libdnsapi.api.meta import ObjectKey


async def test_the_calls_of_a_deleted_identity_are_forgotten() -> None:
    identities = adapter(None)
    for identity in ("platform/gone", "platform/other"):
        with identities._metrics.counted("Records", identity):
            pass

    identities.release(ObjectKey("platform", "gone"))

    (calls,) = identities._metrics.total.collect()
    assert {sample.labels["identity"] for sample in calls.samples} == {"platform/other"}
    await identities.aclose()
