"""A token bucket whose rate follows the provider's answers."""

from dataclasses import dataclass, field

SLOWEST = 1 / 32
SLOW_DOWN = 0.5
SPEED_UP = 1.15
HALVING_INTERVAL = 1.0
_ROUNDING = 1e-9


@dataclass(frozen=True, slots=True)
class RateLimit:
    """A rate limit: an average rate per second, and a burst size."""

    rate: float
    burst: float
    spare: float = field(default=0, kw_only=True)
    """An extra burst that only changes may use. It refills from the overflow of the normal burst."""


class Bucket:
    """Tokens that refill over time, and more slowly after refusals. Times are monotonic seconds."""

    def __init__(self, limits: RateLimit, now: float, *, slowest: float = SLOWEST, speed_up: float = SPEED_UP) -> None:
        """Start with a full bucket.

        `slowest` is the smallest part of the rate. After a success, the rate is multiplied by `speed_up`.
        """
        self.tokens = limits.burst
        self.spare = limits.spare
        self.kept = 0
        """Tokens that were given out and are not used yet. They count against the burst."""
        self.share = 1.0
        self._limits = limits
        self._slowest = slowest
        self._speed_up = speed_up
        self._filled_at = now
        self._halved_at = float("-inf")
        self._quota_rate = 0.0
        self._quota_until = now

    @property
    def rate(self) -> float:
        """The number of tokens that are added per second, unless a quota allows fewer."""
        return self._limits.rate * self.share

    def fill(self, now: float) -> None:
        """Add the tokens for the time since the last call."""
        passed = max(0.0, now - self._filled_at)
        rate, left = self._quota()
        gained = min(passed, left) * rate + max(0.0, passed - left) * self.rate
        total = self.tokens + gained
        self.tokens = min(self._limits.burst, max(1, self._limits.burst - self.kept), total)
        self.spare = min(self._limits.spare, self.spare + total - self.tokens)
        self._filled_at = now

    def wait(self, tokens: int = 1) -> float:
        """Return the number of seconds until this many tokens are available."""
        missing = tokens - self.tokens
        if missing <= _ROUNDING:
            return 0.0
        rate, left = self._quota()
        return missing / rate if missing <= rate * left else left + (missing - rate * left) / self.rate

    def set_quota(self, tokens: float, seconds: float, now: float) -> None:
        """Give out at most this many tokens in the next seconds, evenly."""
        self.fill(now)
        self.tokens, self.spare = min(self.tokens, tokens), 0.0
        self._quota_rate, self._quota_until = (tokens - self.tokens) / max(1.0, seconds), now + seconds

    def _quota(self) -> tuple[float, float]:
        """Return the rate under the quota, and the seconds until the quota ends."""
        return min(self.rate, self._quota_rate), max(0.0, self._quota_until - self._filled_at)

    def settle(self, tokens: float) -> None:
        """Take tokens, even if there are too few. With a negative number, put tokens back."""
        self.tokens = min(self._limits.burst, self.tokens - tokens)

    def slow_down(self, now: float) -> None:
        """Empty the bucket and halve its rate. A second call shortly after the first has no effect."""
        if now - self._halved_at < HALVING_INTERVAL:
            return
        self._halved_at = now
        self.fill(now)
        self.tokens, self.spare = min(self.tokens, 0.0), 0.0
        self.share = max(self._slowest, self.share * SLOW_DOWN)

    def speed_up(self, now: float) -> None:
        """Increase the rate again."""
        if self.share < 1.0:
            self.fill(now)
            self.share = min(1.0, self.share * self._speed_up)
