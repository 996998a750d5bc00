import asyncio
from dataclasses import dataclass, field
from datetime import timedelta

import pytest

from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.rest._token_cache import CachedToken
from libdnsapi.engine.rest.tokens import AccessToken
from libdnsapi.testing.clock import FakeClock, settle

SECOND = timedelta(seconds=1)


@dataclass
class Issuer:
    """Needs one second for each token."""

    clock: FakeClock = field(default_factory=FakeClock)
    lifetime: timedelta = timedelta(hours=1)
    error: Exception | None = None
    asked: int = 0

    async def fetch(self) -> AccessToken:
        self.asked += 1
        await self.clock.sleep(SECOND)
        if self.error is not None:
            raise self.error
        return AccessToken(f"token-{self.asked}", self.lifetime)

    def source(self, timeout: timedelta = 30 * SECOND) -> CachedToken:
        return CachedToken("Shop", self.fetch, self.clock, timeout)

    async def answer(self, source: CachedToken) -> str:
        asking = asyncio.create_task(source.token())
        await self.clock.advance(SECOND)
        return await asking


async def test_callers_share_one_request_even_if_the_first_is_cancelled() -> None:
    issuer = Issuer()
    source = issuer.source()
    first, *others = (asyncio.create_task(source.token()) for _ in range(20))
    await settle()
    first.cancel()
    await issuer.clock.advance(SECOND)
    assert (set(await asyncio.gather(*others)), issuer.asked) == ({"token-1"}, 1)


@pytest.mark.parametrize(
    ("lifetime", "age", "given", "asked"),
    [
        (3600, 3299, "token-1", 1),
        (3600, 3300, "token-1", 2),
        (3600, 3570, "token-2", 2),
        (60, 29, "token-1", 1),
        (60, 30, "token-1", 2),
        (60, 54, "token-2", 2),
    ],
)
async def test_a_token_is_replaced_early_and_not_sent_at_its_end(
    lifetime: int, age: int, given: str, asked: int
) -> None:
    issuer = Issuer(lifetime=lifetime * SECOND)
    source = issuer.source()
    await issuer.answer(source)
    issuer.clock.jump(age * SECOND)
    assert (await issuer.answer(source), issuer.asked) == (given, asked)


async def test_an_issuer_that_is_down_shows_only_when_the_old_token_ends() -> None:
    issuer = Issuer()
    source = issuer.source()
    await issuer.answer(source)
    issuer.error = ServiceError(Failure.UNAVAILABLE, "down")
    issuer.clock.jump(3400 * SECOND)
    assert ({await issuer.answer(source) for _ in range(10)}, issuer.asked) == ({"token-1"}, 2)
    issuer.clock.jump(200 * SECOND)
    with pytest.raises(ServiceError, match="down"):
        await issuer.answer(source)


async def test_a_late_refusal_of_an_old_token_keeps_the_new_one() -> None:
    issuer = Issuer()
    source = issuer.source()
    source.reject(await issuer.answer(source))
    assert await issuer.answer(source) == "token-2"
    source.reject("token-1")
    assert await issuer.answer(source) == "token-2"


@pytest.mark.parametrize(
    ("limit", "failure", "message"),
    [
        (SECOND / 2, Failure.UNAVAILABLE, "no access token for Shop arrived in time"),
        (SECOND * 2, Failure.CREDENTIALS_UNAVAILABLE, "the credentials gave no access token for Shop"),
    ],
)
async def test_errors_of_a_library_are_not_shown(
    limit: timedelta, failure: Failure, message: str, capsys: pytest.CaptureFixture[str]
) -> None:
    issuer = Issuer(error=ValueError("hunter2"))
    with pytest.raises(ServiceError) as raised:
        await issuer.answer(issuer.source(limit))
    assert (raised.value.failure, raised.value.message) == (failure, message)
    assert "hunter2" not in "".join(capsys.readouterr())
