"""A record that somebody else writes again and again does not count as working."""

from collections.abc import Callable

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.publishing import Publishing
from tests.kubectl_dns.whole_zone.running import NEW, OLD, ZONE, record_set, stranger


def test_wait_fails_and_its_advice_gives_the_record_up_without_deleting_it(publish: Callable[..., Publishing]) -> None:
    running = publish()
    running.apply(record_set(ZONE.namespace, "app", "A", NEW))
    for _ in range(2):
        running.route53.put(running.zone_id, stranger("app", "A", OLD))
        running.compare()
        running.run(seconds=90)

    waited = called("wait", "app.example.com", f"--namespace={ZONE.namespace}", "--timeout=0")
    assert running.answers("app") == {"A": (NEW,)}
    assert waited.status == 1
    assert f"{DELETION_POLICY_ANNOTATION}=Retain" in waited.out + waited.err
    assert "RepeatedDrift" in called("records", "--problems", f"--namespace={ZONE.namespace}").out

    key = ObjectKey(ZONE.namespace, "app-a")
    retained = {"metadata": {"annotations": {DELETION_POLICY_ANNOTATION: "Retain"}}}
    running.run(running.api.merge_patch(RECORD_SETS, key, retained), running.api.delete(RECORD_SETS, key))
    assert (running.api.read(RECORD_SETS, key), running.answers("app")) == (None, {"A": (NEW,)})
