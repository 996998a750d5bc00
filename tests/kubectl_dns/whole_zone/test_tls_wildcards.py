"""A migration takes over the wildcard of a certificate if ExternalDNS has marked it, and publishes no other."""

import json
from collections.abc import Callable

import pytest
from structlog.testing import capture_logs

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_MARKER_ADOPTION_ANNOTATION
from libdnsapi.engine.adapter import RecordSet
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import NEW, OLD, read_json, stranger

Publish = Callable[..., Publishing]
MAIN = ObjectKey("", "main")
TAKE_OVER = {"txtOwnerId": "old"}
WILDCARD = "*.apps"


def published_by(owner: str, name: str = WILDCARD) -> list[RecordSet]:
    marker = f'"heritage=external-dns,external-dns/owner={owner}"'
    return [stranger(name, "A", OLD), stranger(f"a-{name}", "TXT", marker)]


def with_certificate(namespace: str, name: str, target: str) -> Document:
    document = ingress(namespace, name, target)
    document["spec"]["tls"] = [{"hosts": [f"{WILDCARD}.example.com"]}]
    return document


def migrate(publish: Publish, *existing: RecordSet, preview: bool) -> Publishing:
    running = publish(*published_by("old", "web"), *existing)
    running.annotate(ALLOW_MARKER_ADOPTION_ANNOTATION, json.dumps(TAKE_OVER))
    running.served.append(CLUSTER_DNS_PROVIDERS)
    running.start_sources(takeOver=TAKE_OVER, preview=preview)
    running.put(with_certificate("team-a", "web", OLD))
    return running


def edit_pipeline(running: Publishing, **spec: object) -> None:
    running.run(running.api.merge_patch(CLUSTER_DNS_PROVIDERS, MAIN, {"spec": spec}), seconds=60)


def read_results(running: Publishing) -> dict[str, str]:
    """Return what `migrate status` says of each name. Its comparison needs the controllers to run meanwhile."""
    with pytest.MonkeyPatch.context() as patch, capture_logs():
        patch.setattr("time.monotonic", running.clock.monotonic)
        items = read_json("migrate", "status", MAIN.name)["items"]
    return {item["name"].removesuffix(".example.com"): item["result"] for item in items}


@pytest.mark.parametrize("preview", [True, False])
def test_a_marked_wildcard_is_taken_over_and_follows_its_ingress(publish: Publish, *, preview: bool) -> None:
    running = migrate(publish, *published_by("old"), preview=preview)
    assert read_results(running) == dict.fromkeys(("web", WILDCARD), "TakenOver" if preview else "Live")

    edit_pipeline(running, preview=None)
    edit_pipeline(running, takeOver=None)
    assert running.route53.batches == []

    running.put(with_certificate("team-a", "web", NEW))
    assert running.answers(WILDCARD) == {"A": (NEW,)}


@pytest.mark.parametrize(
    "existing",
    [[], [stranger(WILDCARD, "A", OLD)], published_by("other")],
    ids=["no record", "made by hand", "another owner's"],
)
def test_any_other_wildcard_is_left_alone_and_is_no_problem(publish: Publish, existing: list[RecordSet]) -> None:
    running = migrate(publish, *existing, preview=True)
    before = running.answers(WILDCARD)
    assert read_results(running) == {"web": "TakenOver"}

    edit_pipeline(running, preview=None)
    running.put(with_certificate("team-a", "web", NEW))
    running.run(seconds=1800)

    assert (running.answers("web"), running.answers(WILDCARD)) == ({"A": (NEW,)}, before)
    assert read_results(running) == {"web": "Live"}
    assert called("records", "--problems", "-A").status == 0
    of_ingress = [event for event in running.events if event.regarding.kind == "Ingress"]
    assert of_ingress
    assert not any("*" in event.note for event in of_ingress)
    assert called("wait", "ingress/web", "--namespace=team-a").status == 0
    for key in running.api.keys(RECORD_SETS):
        waited = called("wait", f"recordset/{key.name}", "--namespace=team-a")
        only_looks = key.name.startswith("any.")
        assert (waited.status, "NotNeeded" in waited.out) == (int(only_looks), only_looks)
    assert called("explain", "ingress/web", "--namespace=team-a", "--no-dns").status == 0
    assert "spec.tls" in called("explain", f"{WILDCARD}.example.com", "--namespace=team-a", "--no-dns").out
    assert running.plan(with_certificate("team-a", "web", NEW)).status == 0

    edit_pipeline(running, takeOver=None)
    assert len(running.api.keys(RECORD_SETS)) == 1


def test_a_wildcard_that_external_dns_publishes_during_the_preview_is_found(publish: Publish) -> None:
    running = migrate(publish, preview=True)

    running.route53.put(running.zone_id, *published_by("old"))

    assert read_results(running) == {"web": "TakenOver", WILDCARD: "TakenOver"}


def test_of_two_namespaces_with_one_certificate_the_first_gets_the_wildcard(publish: Publish) -> None:
    running = migrate(publish, *published_by("old"), *published_by("old", "shop"), preview=True)
    running.put(with_certificate("team-b", "shop", OLD))

    edit_pipeline(running, preview=None)
    running.put(with_certificate("team-b", "shop", NEW))

    assert running.answers(WILDCARD) == {"A": (OLD,)}
    assert read_results(running) == dict.fromkeys(("web", "shop", WILDCARD), "Live")


def test_a_certificate_keeps_no_rule_of_another_namespace_from_its_wildcard(publish: Publish) -> None:
    running = migrate(publish, preview=True)
    with_rule = ingress("team-b", "all", NEW)
    with_rule["spec"]["rules"] = [{"host": f"{WILDCARD}.example.com"}]
    running.put(with_rule)
    assert read_results(running)[WILDCARD] == "Created"

    edit_pipeline(running, preview=None)

    assert running.answers(WILDCARD) == {"A": (NEW,)}
