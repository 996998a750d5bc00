"""Keeps the server's certificate up to date. It regularly asks the source for a new one."""

import asyncio
from datetime import timedelta

import structlog

from libdnsapi.runtime.clock import ProcessClock
from libdnsapi.runtime.errors import KubernetesError, describe
from webhook.metrics import Measures
from webhook.tls.pair import Pair, PairSource, install, server_context

INTERVAL = timedelta(seconds=10)
RETRY = timedelta(seconds=1)
DAY = timedelta(days=1)

log = structlog.get_logger(__name__)


class Keeper:
    """Owns the TLS context of the server. If a renewal fails, the current certificate stays in use."""

    def __init__(
        self, source: PairSource, clock: ProcessClock, measures: Measures, interval: timedelta = INTERVAL
    ) -> None:
        """Start without a certificate. `load` must succeed before the server starts."""
        self.context = server_context()
        self._source = source
        self._clock = clock
        self._measures = measures
        self._interval = interval
        self.served: Pair | None = None
        self._told_expired: Pair | None = None
        self._started = asyncio.Event()

    def describe_problem(self) -> str:
        """Return why an API server would refuse the certificate's dates, or "" if it is valid."""
        now = self._clock.estimate_true_date()
        if self.served is None or self.served.expires <= now:
            return "missing or expired"
        return "not valid yet" if now < self.served.begins else ""

    async def load(self) -> None:
        """Load the certificate from the source. Raises DnsapiError; the old certificate then stays in use."""
        pair = await self._source.read()
        if self.served is None or pair.digest != self.served.digest:
            expires = pair.expires
            install(self.context, pair)
            self.served = pair
            self._measures.certificate_reloads.labels("loaded").inc()
            log.info("certificate loaded", expires=expires.isoformat())
        self._measure()

    async def start(self) -> None:
        """Load the first certificate. Waits while the API server is not available. Raises CertificateError."""
        while True:
            try:
                await self.load()
            except KubernetesError as error:
                log.warning("certificate not ready", error=describe(error))
                await self._clock.sleep(RETRY)
            else:
                self._started.set()
                return

    async def run(self) -> None:
        """Check for a new certificate at every interval until cancelled."""
        await self._started.wait()
        while True:
            await self._clock.sleep(self._interval)
            try:
                await self.load()
            except Exception as error:  # after any error, the present certificate stays in use
                self._measures.certificate_reloads.labels("failed").inc()
                self._measure()
                log.error("certificate not renewed", error=describe(error))  # noqa: TRY400 — no content, no trace

    def _measure(self) -> None:
        served, now = self.served, self._clock.estimate_true_date()
        if served is None:
            return
        self._measures.certificate_days.set((served.expires - now) / DAY)
        if served.expires <= now and self._told_expired is not served:
            self._told_expired = served
            log.error("certificate has expired", expires=str(served.expires))
