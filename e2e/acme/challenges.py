"""Plays the scheduler and the controller for Challenges of cert-manager 1.21 (its pkg/controller/acmechallenges).

Each Challenge has a thread. It takes one of the workers for each step that is one reconcile in cert-manager.
"""

import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial

from e2e.acme import resolver
from e2e.acme.objects import address, call, payload, set_status
from e2e.kube import Document, Kube, KubeError

_WORKERS, _STARTS_PER_TICK = 5, 20
_FINALIZER = "acme.cert-manager.io/finalizer"


@dataclass(frozen=True)
class Pace:
    """cert-manager's defaults. Times are in seconds."""

    concurrent: int = 60
    tick: float = 1
    first_retry: float = 5
    last_retry: float = 1800
    sleep: float = 60
    """A worker sleeps this long after a successful self check."""


QUICK = Pace(tick=0.1, first_retry=0.2, last_retry=1)


class Challenges:
    """Schedules and solves Challenges until it is closed."""

    def __init__(self, dns_port: int, pace: Pace) -> None:
        self._dns_port, self._pace = dns_port, pace
        self._workers = ThreadPoolExecutor(_WORKERS)
        self._waiting: list[tuple[str, threading.Event]] = []
        self._processing: set[str] = set()
        self._closed = threading.Event()
        threading.Thread(target=self._schedule, daemon=True).start()

    def close(self) -> None:
        """End the scheduler and the workers."""
        self._closed.set()
        self._workers.shutdown(cancel_futures=True)

    def solve(self, kube: Kube, challenge: Document, validate: Callable[[], str], withdrawn: threading.Event) -> None:
        """Take a Challenge to its final state, or delete it when its Certificate is withdrawn. Then clean up."""
        name, scheduled = challenge["spec"]["dnsName"], threading.Event()
        self._waiting.append((name, scheduled))
        scheduled.wait()
        try:
            set_status(kube, challenge, processing=True)
            self._step(partial(kube.merge_patch, *address(challenge), {"metadata": {"finalizers": [_FINALIZER]}}))
            self._step(partial(set_status, kube, challenge, state="pending"))
            self._repeat(kube, challenge, partial(self._present, kube, challenge, validate), withdrawn)
            if withdrawn.is_set():
                kube.delete(*address(challenge))
            self._repeat(kube, challenge, partial(self._clean_up, kube, challenge), withdrawn)
            if not withdrawn.is_set():
                self._step(partial(set_status, kube, challenge, presented=False, processing=False))
        finally:
            self._processing.discard(name)

    def _schedule(self) -> None:
        """Start the oldest Challenges, but only one for each name in all namespaces."""
        while not self._closed.wait(self._pace.tick):
            room = min(_STARTS_PER_TICK, self._pace.concurrent - len(self._processing))
            for name, scheduled in list(self._waiting):
                if room and name not in self._processing:
                    room -= 1
                    self._processing.add(name)
                    self._waiting.remove((name, scheduled))
                    scheduled.set()

    def _step(self, work: Callable[[], object]) -> object:
        return self._workers.submit(work).result()

    def _repeat(self, kube: Kube, challenge: Document, attempt: Callable[[], str], withdrawn: threading.Event) -> None:
        """Repeat an attempt while it returns a reason. A new reason changes the object, which queues it at once."""
        delay, last = self._pace.first_retry, None
        while reason := self._step(attempt):
            set_status(kube, challenge, reason=reason)
            if withdrawn.wait(delay if reason == last else 0):
                return
            delay, last = min(2 * delay, self._pace.last_retry), reason

    def _present(self, kube: Kube, challenge: Document, validate: Callable[[], str]) -> str:
        if reason := self._call(kube, "Present", challenge):
            return reason
        spec = challenge["spec"]
        if "waitInsteadOfSelfCheck" not in spec["solver"]:
            assert spec["key"] in resolver.values(self._dns_port, f"_acme-challenge.{spec['dnsName']}")
            self._closed.wait(self._pace.sleep)
        state = validate()
        set_status(kube, challenge, presented=True, state=state, reason=None)
        assert state == "valid", f"Present succeeded, but the CA did not find the key for {spec['dnsName']}"
        return ""

    def _clean_up(self, kube: Kube, challenge: Document) -> str:
        if not (reason := self._call(kube, "CleanUp", challenge)):
            kube.merge_patch(*address(challenge), {"metadata": {"finalizers": None}})
        return reason

    def _call(self, kube: Kube, action: str, challenge: Document) -> str:
        fqdn = f"_acme-challenge.{challenge['spec']['dnsName']}."
        follows = challenge["spec"]["solver"]["dns01"].get("cnameStrategy") == "Follow"
        while follows and (targets := resolver.values(self._dns_port, fqdn, "CNAME")):
            (fqdn,) = targets
        zone = fqdn
        while zone and not resolver.values(self._dns_port, zone, "SOA"):
            zone = zone.partition(".")[2]
        try:
            return call(kube, payload(action, challenge, fqdn, zone))
        except (KubeError, OSError) as error:
            return str(error)
