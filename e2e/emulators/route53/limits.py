"""One limit of an account: a token bucket. Pure but for its own counter; time comes in as monotonic seconds."""

from dataclasses import dataclass

from e2e.emulators.route53.settings import RateLimit


@dataclass
class TokenBucket:
    """Tokens of one account. Starts full."""

    limit: RateLimit
    tokens: float
    refilled_at: float

    @classmethod
    def full(cls, limit: RateLimit, now: float) -> TokenBucket:
        """Return a full bucket."""
        return cls(limit, float(limit.burst), now)

    def holds(self, now: float, count: int = 1) -> bool:
        """Return whether there are so many tokens."""
        gained = (now - self.refilled_at) * self.limit.per_second
        self.tokens = min(float(self.limit.burst), self.tokens + gained)
        self.refilled_at = now
        return self.tokens >= count

    def take(self, now: float, count: int = 1) -> bool:
        """Take tokens if there are so many."""
        if not self.holds(now, count):
            return False
        self.tokens -= count
        return True
