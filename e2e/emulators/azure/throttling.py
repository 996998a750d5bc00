"""The limits on requests. A refusal is a 429 with Retry-After [arm]."""

from math import ceil

from e2e.emulators.azure.world import SUBSCRIPTION, ApiError, World

PER_MINUTE = {
    "CreateRecordSet": (200, 60),
    "UpdateRecordSet": (200, 60),
    "DeleteRecordSet": (200, 60),
    "GetRecordSet": (2000, 200),
    "ListRecordSets": (60, 100),
    "GetZone": (1000, 200),
    "ListZones": (60, 100),
    "PutZone": (40, 40),
    "DeleteZone": (40, 40),
}
"""For a public and a private zone [limits]. Any 60 seconds count as a minute, the strictest reading [assumed]."""
BUCKETS = {"GET": (250, 25), "PUT": (200, 10), "DELETE": (200, 10)}
"""For a subscription and principal: the size, and the refill each second [arm]."""


def admit(world: World, method: str, operation: str, zone: str, *, private: bool) -> None:
    """Count a request. Raises ApiError if it is one too many."""
    now, (size, rate) = world.monotonic(), BUCKETS[method]
    tokens, filled_at = world.buckets.get(method, (size, now))
    tokens = min(size, tokens + (now - filled_at) * rate)
    if tokens < 1:
        raise throttled("SubscriptionRequestsThrottled", 1)
    world.buckets[method] = tokens - 1, now
    recent = world.recent[operation, zone, str(private)]
    while recent and recent[0] <= now - 60:
        recent.popleft()
    if len(recent) >= PER_MINUTE[operation][private]:
        raise throttled("Throttled", recent[0] + 60 - now)
    recent.append(now)


def throttled(code: str, seconds: float) -> ApiError:
    """Return the answer that asks for a pause."""
    message = f"Too many requests for subscription '{SUBSCRIPTION}'."
    return ApiError(429, code, message, wrapped=True, headers={"Retry-After": str(ceil(seconds))})


def busy() -> ApiError:
    """Return the answer to a write while an earlier one is still queued [report: dnscontrol 4363]."""
    return ApiError(409, "Conflict", "Another operation is pending for requested object.")
