"""An Ingress is told only of faults that are its own, and a search finds what DNS still answers."""

from collections.abc import Callable

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.names import PAUSED_ANNOTATION
from libdnsapi.runtime.events import Event
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import NEW, OLD, Running, record_set
from tests.sources_controller.world import PREFIX

Publish = Callable[..., Publishing]


def record_warnings(running: Publishing) -> list[str]:
    """Return a list that gets the text of each later Warning about an Ingress."""
    warnings = []

    def emit(event: Event, *_: object) -> None:
        if event.type == "Warning" and event.regarding.kind == "Ingress":
            warnings.append(event.note)

    running.events.emit = running.events.emit_if_it_stays = emit
    return warnings


@pytest.mark.parametrize("tenant", ["", "team-a"])
@pytest.mark.parametrize("zone_id", ["", "Z0123456789ABCDEFGHIJ"], ids=["forgotten", "wrong"])
def test_a_fault_of_the_zone_gets_the_advice_for_its_owner(
    publish: Publish, monkeypatch: pytest.MonkeyPatch, zone_id: str, tenant: str
) -> None:
    prepare_provider = Running.prepare_provider

    def with_zone_id(running: Running, zone: Document) -> object:
        del zone["spec"]["adoption"]
        zone["spec"] |= {"adoption": {"hostedZoneId": zone_id}} if zone_id else {}
        return prepare_provider(running, zone)

    monkeypatch.setattr(Running, "prepare_provider", with_zone_id)
    running = publish()
    running.start_sources()
    warnings = record_warnings(running)
    running.put(ingress("team-a", "www", OLD))
    running.tenant = tenant

    waited = called("wait", "ingress/www", "--namespace=team-a")
    explained = called("explain", "ingress/www", "--no-dns", "--namespace=team-a")

    assert (waited.status, "Who can act: owner of the Zone" in explained.out) == (1, True)
    assert warnings[-1].endswith("Send this message to the owner of Zone bench/zone.")
    assert "leave this host out" not in f"{warnings} {waited} {explained}"


@pytest.mark.parametrize(
    ("annotation", "value", "status"),
    [("ttl", "60", 0), ("cloudflare-proxied", "true", 0), ("hostname", "Portal.customer.test.", 1)],
)
def test_only_hostname_asks_for_a_name_outside_all_zones(
    publish: Publish, annotation: str, value: str, status: int
) -> None:
    running = publish()
    running.start_sources()
    warnings = record_warnings(running)
    web = ingress("team-a", "www", OLD)
    web["spec"]["rules"].append({"host": "portal.customer.test"})
    web["metadata"]["annotations"][PREFIX + annotation] = value
    running.put(web)

    assert any("portal.customer.test" in warning for warning in warnings) == bool(status)
    for running.tenant in ("", "team-a"):
        assert called("wait", "ingress/www", "--namespace=team-a").status == status


@pytest.mark.parametrize("searched", [OLD, "192.0.2.0/30"])
def test_a_search_by_value_never_hides_an_unfinished_edit(publish: Publish, searched: str) -> None:
    running = publish()
    running.start_sources()
    running.put(ingress("team-a", "www", OLD), record_set("team-a", "api", "A", OLD))
    running.annotate(PAUSED_ANNOTATION, "true")
    running.put(ingress("team-a", "www", NEW), record_set("team-a", "api", "A", NEW))
    running.tenant = "team-a"

    waiting = called("records", "--points-to", searched, "--namespace=team-a")
    running.annotate(PAUSED_ANNOTATION, None)
    running.run(seconds=120)
    finished = called("records", "--points-to", searched, "--namespace=team-a")

    assert f"{NEW} (before: {OLD})" in waiting.out
    assert "1 other record set has an unfinished change" in waiting.err
    assert "www.example.com" in waiting.err
    assert "example.com" not in finished.out + finished.err
