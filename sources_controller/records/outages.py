"""Tracks the host names that cannot be written because the API server cannot call an admission webhook.

Deletions would pass, but a RecordSet that is deleted now could not be created again. So they wait, too.
"""

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.runtime.admission import is_own_webhook, lacks_right, unreachable_webhook
from libdnsapi.runtime.clock import Clock
from libdnsapi.runtime.errors import (
    AlreadyExistsError,
    DnsapiError,
    ForbiddenError,
    InvalidError,
    TooLargeError,
)
from libdnsapi.runtime.isolation import Trials
from libdnsapi.runtime.kubernetes import Kubernetes
from libdnsapi.sources.objects.endpoints import HostKey
from sources_controller.pipelines.reconciler import WEBHOOK_RETRY

TRUSTED_FOR = timedelta(seconds=1)
"""How long an answer of the webhook counts, so that a mass deletion does not double its requests."""


@dataclass(frozen=True, slots=True)
class Blocked:
    """A write that waits for a webhook. A dry run of `body` shows when that is back."""

    webhook: str
    pipeline: ObjectKey
    body: JsonObject


class Outages:
    """The blocked host names. Those of one namespace share one dry run. Use it from one event loop only."""

    def __init__(
        self, client: Kubernetes, clock: Clock, retry: Callable[[HostKey], None], report: Callable[[ObjectKey], None]
    ) -> None:
        """Start without an outage. `retry` queues a host name, and `report` the status of a pipeline."""
        self._client = client
        self._clock = clock
        self._retry = retry
        self._report = report
        self._blocked: dict[HostKey, Blocked] = {}
        self._pipelines: dict[ObjectKey, Counter[str]] = {}
        self._answered: tuple[str, float] = ("", 0)
        self.trials = Trials(retry, clock)
        """The host names that a quota or a policy refuses."""

    def webhook_of(self, pipeline: ObjectKey) -> str:
        """Return the webhook that blocks a pipeline, or "". One team's policy is no fault of a shared one."""
        webhooks = self._pipelines.get(pipeline, ())
        return min((name for name in webhooks if pipeline.namespace or is_own_webhook(name)), default="")

    def note(self, host: HostKey, blocked: Blocked | None) -> None:
        """Store whether the last plan of a host name was blocked."""
        old = self._blocked.pop(host, None)
        before = {state.pipeline: self.webhook_of(state.pipeline) for state in (old, blocked) if state is not None}
        if old is not None:
            self._pipelines[old.pipeline] -= Counter([old.webhook])
            if not self._pipelines[old.pipeline]:
                del self._pipelines[old.pipeline]
        if blocked is not None:
            self._blocked[host] = blocked
            self._pipelines.setdefault(blocked.pipeline, Counter())[blocked.webhook] += 1
        for pipeline, webhook in before.items():
            if self.webhook_of(pipeline) != webhook:
                self._report(pipeline)

    async def confirm_way_back(self, namespace: str, body: JsonObject) -> None:
        """Raise the API server's error if it could not decide about the creation of this RecordSet."""
        asked, at = self._answered
        if asked != namespace or self._clock.monotonic() - at >= TRUSTED_FOR.total_seconds():
            await self._try(namespace, body)
            self._answered = namespace, self._clock.monotonic()

    async def run(self) -> None:
        """Queue the blocked host names when their webhook is back, until cancelled."""
        while True:
            await self._clock.sleep(WEBHOOK_RETRY)
            for namespace, body in {host.namespace: blocked.body for host, blocked in self._blocked.items()}.items():
                if not await self._is_closed(namespace, body):
                    for host in [host for host in self._blocked if host.namespace == namespace]:
                        self._retry(host)

    async def _is_closed(self, namespace: str, body: JsonObject) -> bool:
        try:
            await self._try(namespace, body)
        except DnsapiError as error:
            return bool(unreachable_webhook(error))
        return False

    async def _try(self, namespace: str, body: JsonObject) -> None:
        """Create a RecordSet in a dry run. Admission comes before the check that its name is free.

        A refusal by admission is an answer. It may last for ever, and must not keep a name that points to a given-up
        address. A missing right and a 404 are no answers, because they come before admission.
        """
        try:
            await self._client.create(RECORD_SETS, namespace, body, dry_run=True)
        except (AlreadyExistsError, ForbiddenError, InvalidError, TooLargeError) as error:
            if lacks_right(error):
                raise
