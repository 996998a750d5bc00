"""200 certificates are renewed at once in a protected Zone at Route 53, with a played cert-manager and Pebble.

Models: `default` has cert-manager's 5 workers, 60 Challenges at a time, and a worker's sleep after each self check.
`no-self-check` sets `waitInsteadOfSelfCheck: 0s`. `all-at-once` also sets `--max-concurrent-challenges=200`.
"""

import argparse
import time
from collections import Counter
from itertools import count

from benchmarks import machine, rig
from e2e.acme import objects
from e2e.acme.challenges import Pace
from e2e.acme.site import Site, prepared
from e2e.emulators.route53.profiles import AWS, PROFILES
from e2e.polling import eventually
from e2e.toolchain import endings
from libdnsapi.api.meta import JsonObject

RENEWALS, MOST_CALLS = 200, 30
MODELS = ("all-at-once", "no-self-check", "default")
_WITHIN_SECONDS = 7200


def renew(site: Site, renewals: int) -> JsonObject:
    """Request all certificates. Return the figures when all are issued and no token is left."""
    emulator, zone = site.stack.emulator, objects.address(*objects.example("Zone"))
    names = [f"app{number}.team-a.{objects.DOMAIN}" for number in range(renewals)]
    wanted = [objects.certificate("team-a", site.issuer, name) for name in names]
    status_fields, looks = set[str](), count()

    def is_done() -> bool:
        status_fields.update(site.kube.get(*zone)["status"])
        while wanted and objects.issued_names(site.kube, wanted[0]):
            del wanted[0]
        if next(looks) % 10 == 0:
            rig.progress(f"at least {renewals - len(wanted)} issued, {len(emulator.log())} batches")
        return not wanted and not any(map(site.tokens, names))

    emulator.reset_counters()
    started = time.monotonic()
    for one in wanted:
        site.cert_manager.request(one)
    eventually(is_done, within=_WITHIN_SECONDS, pause=1, what="all certificates, and no token")
    seconds = round(time.monotonic() - started)
    calls, held = emulator.calls(), bool(status_fields & {"heldDeletions", "waitingDeletions"})
    batches = Counter("+".join(sorted({one.action for one in batch.changes})) for batch in emulator.log())
    return {
        "seconds": seconds,
        "held": held,
        "change_calls": calls["ChangeResourceRecordSets"],
        "batches": dict(batches),
        "all_calls": sum(calls.values()),
        "throttled": sum(emulator.throttled().values()),
        "goal_met": not held and calls["ChangeResourceRecordSets"] <= MOST_CALLS,
    }


def main() -> None:
    """Measure one model on a stack of its own."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--renewals", type=int, default=RENEWALS)
    parser.add_argument("--model", choices=MODELS, default=MODELS[0])
    parser.add_argument("--insync", type=float, default=PROFILES[AWS].insync_delay_seconds, help="seconds to INSYNC")
    parser.add_argument("--sleep", type=float, default=Pace.sleep, help="seconds of sleep after a self check")
    given = parser.parse_args()
    pace = Pace(concurrent=given.renewals if given.model == "all-at-once" else Pace.concurrent, sleep=given.sleep)
    endings.make_orderly()
    rig.emit(machine.facts())
    with rig.stack({}) as stack, prepared(rig.with_defaults(stack), stack.emulator.dns_port, pace) as site:
        if given.model == "default":
            issuer = objects.issuer(site.pebble)
            del issuer["spec"]["acme"]["solvers"][0]["waitInsteadOfSelfCheck"]
            site.kube.apply(issuer)
        stack.emulator.profile(AWS)
        stack.emulator.settings(insyncDelaySeconds=given.insync)
        rig.emit({"bench": "certificates", **vars(given), **renew(site, given.renewals)})


if __name__ == "__main__":
    main()
