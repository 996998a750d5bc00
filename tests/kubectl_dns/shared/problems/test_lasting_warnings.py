"""Events expire, but a team still learns why a name has no answer."""

import re
from collections.abc import Callable

import pytest

from e2e.repetitions import repeated
from kubectl_dns.shared.sources.reading import MAX_LOOKUPS
from libdnsapi.api.advice.sources import find_step
from libdnsapi.runtime.events import Event
from tests.kubectl_dns.shared.problems.event_stories import (
    GATEWAY,
    MAIN,
    ROUTE,
    RULES,
    SOURCE_FLAGS,
    STORIES,
    Story,
    play,
)
from tests.kubectl_dns.shared.problems.faults import APP, COMMON, HOST, RARE, changed, named, pipeline
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    TEAM,
    Installation,
    explain,
    ingress,
    list_problems,
    service,
)
from tests.libdnsapi.sources.kinds.service.pods import PODS
from tests.sources_controller import world as kinds


def read_warnings_a_day_later(cluster: Installation) -> list[Event]:
    """Return the Warnings of the object `app` that have not expired after a day."""
    cluster.run(seconds=23 * 3600)
    cluster.events.clear()
    cluster.run(seconds=3600)
    return [event for event in cluster.events if event.type == "Warning" and event.regarding.name == "app"]


TOLD_AS = {
    "GatewayNotFound": "RouteNotAccepted",
    "PipelineDeleted": "NoPipeline",
}
"""The reasons of the commands for which the lasting Event has another."""
NOT_REPEATED = {
    "KeptForSuccessor": "It ends with the grace time.",
    "LeftOutByFilter": "The operator has chosen that the sources do not read this.",
}
WITHOUT_HOST = {
    "AddressesNotRead": "The sources cannot evaluate the object, so they know only the hosts that it has published.",
    "FQDNTemplateFailed": "The template should give the host.",
    "InvalidHostname": "The message begins with the invalid name.",
}
OWN_STEPS = {
    "AmbiguousPipeline": "Name one or more in the annotation",
    "HostNegated": "add it to the annotation hostname",
    "KeptByPolicy": "Delete RecordSet app.example.com-a-",
    "NotUpdatedInPreview": "Remove preview from it",
    "OutsidePinnedZone": "Correct the pin",
    "PinnedZoneNotFound": "Correct aws-hosted-zone-id",
    "RecordTypesConflict": "an IP address",
}
LASTING = {title: story for title, story in STORIES.items() if story.reason not in NOT_REPEATED}


def expect_warning(cluster: Installation, reason: str, host: str, step: str) -> None:
    notes = [event.note for event in read_warnings_a_day_later(cluster) if event.reason == TOLD_AS.get(reason, reason)]
    assert 1 <= len(notes) <= 2
    note = re.sub(r"^spec\.endpoints\[0\]: ", "", notes[0])
    assert note.startswith(host) or reason in WITHOUT_HOST
    # The commands may know more than the sources, and then they choose another step.
    event_step = OWN_STEPS.get(reason) or find_step(TOLD_AS.get(reason, reason))
    assert step in note or event_step in note


@pytest.mark.slow
@pytest.mark.parametrize("story", repeated(LASTING.values()), ids=LASTING)
def test_a_cause_still_has_its_warning_a_day_later(story: Story, install: Callable[..., Installation]) -> None:
    cluster = install(allowedRecordSets=RULES, zoneClassRef={"name": story.zone_class})
    cluster.serve(kinds.ENDPOINT_SLICES, kinds.NODES, PODS)
    cluster.run_sources([SOURCE_FLAGS[story.kind]])
    play(cluster, [MAIN, *story.cause])

    expect_warning(cluster, story.reason, HOST, story.step)


@pytest.mark.slow
@pytest.mark.parametrize("title", repeated(COMMON | RARE))
def test_a_fault_still_has_its_warning_a_day_later(title: str, install: Callable[..., Installation]) -> None:
    fault = (COMMON | RARE)[title]
    cluster = install(at=fault.at)
    kinds_of_objects = {stored["kind"].lower() for stored in fault.objects}
    cluster.run_sources([flag for kind, flag in SOURCE_FLAGS.items() if kind in kinds_of_objects])
    cluster.put(MAIN, *fault.objects)

    expect_warning(cluster, fault.reason, fault.name, fault.step)


@pytest.mark.slow
def test_a_team_learns_the_cause_after_its_first_event_has_expired(install: Callable[..., Installation]) -> None:
    cluster = install()
    cluster.run_sources(["ingress", "gateway-httproute"])
    cluster.put(
        MAIN, GATEWAY | {"status": {}}, named(ROUTE, "late"), ingress("api.example.com", **{"set-identifier": "a"})
    )
    cluster.run(seconds=600)
    cluster.events.clear()
    cluster.run(seconds=3000)
    cluster.tenant = TEAM

    listed = list_problems()
    assert {problem["reason"] for problem in listed["problems"]} == {
        "GatewayWithoutAddress",
        "InvalidRoutingPolicy",
    }
    assert listed["untold"] == []
    explained = explain("httproute/late").out
    assert explained.count(find_step("GatewayWithoutAddress")) == 1
    assert "sources.enabled" not in explained


@pytest.mark.slow
def test_no_step_turns_on_what_is_known_to_run(install: Callable[..., Installation]) -> None:
    cluster = install()
    cluster.run_sources(["ingress"], exclude_target_net=["198.51.100.0/24"])
    cluster.put(MAIN, APP, ingress("left.example.com", "198.51.100.1"), service("db.example.com"))

    for tenant in ("", TEAM):
        cluster.tenant = tenant
        of_ingress, of_service = explain("ingress/left").out, explain("service/db").out
        assert "Ingress team-a/left asks for it" in of_ingress
        assert "sources.settings.source" not in of_ingress
        assert "service in the chart value sources.settings.source" in of_service
        assert "sources.enabled" not in of_ingress + of_service

    cluster.run_sources(["ingress", "service"])
    assert (cluster.answer("left.example.com"), cluster.answer("db.example.com")) == (["198.51.100.1"], [ADDRESS])


@pytest.mark.slow
def test_a_team_learns_more_causes_than_it_may_make_requests(install: Callable[..., Installation]) -> None:
    cluster = install()
    hosts = [f"h{number}.example.com" for number in range(MAX_LOOKUPS + 2)]
    for host in hosts:
        cluster.api.seed(kinds.INGRESSES, changed(ingress(host), "spec.ingressClassName", "nginx"))
    cluster.put(pipeline(ingressClassNames=["public"]))
    cluster.run_sources(["ingress"])
    cluster.tenant = TEAM

    assert list_problems()["untold"] == []
