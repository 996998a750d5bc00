"""One story for each cause in causes.py."""

import pytest

from tests.simulation.causes import (
    CAUSES,
    CHANGED_RETURN,
    EDIT_AFTER_RETAIN,
    GUARDED_COPIES,
    LOST_DELEGATION,
    RELEASED_DELEGATION,
    REPEATED_MOVE,
    STALLED_MOVE,
    UNREADABLE_KEYS,
    UNSEEN_RECORD,
    UNSEEN_SURPLUS,
    UNSEEN_VIEW,
    Cause,
)
from tests.simulation.dnssec.provider import PLAIN
from tests.simulation.judge.judge import BrokenPromiseError
from tests.simulation.mutations import MUTATIONS
from tests.simulation.search import Failure
from tests.simulation.story import Story, step

FILL_ZONE_UNIT = [
    step("tenants.create", "dns", "api", "AAAA"),
    step("tenants.create", "dns", "mail", "TXT"),
    step("time.wait", 30),
]
"""Further items go into slices."""
STORIES = {
    LOST_DELEGATION: Story(
        "route53",
        {"pipeline": "cluster"},
        [
            step("teams.apply", "Ingress/team-a/web", hosts="www.sub"),
            step("time.wait", 60),
            step("stranger.create_child"),
            step("stranger.delegate_child"),
            step("machine.kill", "engine"),
            step("pipeline.add_zones"),
            step("time.wait", 280),
            step("stranger.write", "delete", "sub", "NS"),
        ],
    ),
    UNREADABLE_KEYS: Story(
        PLAIN,
        {},
        [
            step("signer.trouble", "denied"),
            step("blue.create", None),
            step("parent.delegate"),
            step("time.wait", 60),
            step("parent.paste"),
            step("time.wait", 60),
        ],
    ),
    RELEASED_DELEGATION: Story(
        PLAIN,
        {},
        [
            step("blue.create", None),
            step("parent.delegate"),
            step("time.wait", 150),
            step("backups.back_up"),
            step("parent.pause"),
            step("time.wait", 1),
            step("blue.delete"),
            step("backups.recover", "velero"),
            step("rest"),
        ],
    ),
    CHANGED_RETURN: Story(
        "rfc2136",
        {"protected": True},
        [
            step("tenants.create", "team-a", "api", "TXT", series=1),
            step("time.wait", 60),
            step("stranger.write_at_call", "edit", "write", after=True, series=1),
            step("tenants.delete", "team-a/api-txt"),
            step("time.wait", 45),
            step("tenants.create", "team-a", "api", "TXT", series=2),
            step("time.wait", 15),
        ],
    ),
    REPEATED_MOVE: Story(
        "route53",
        {"pipeline": "cluster"},
        [
            step("teams.apply", "Ingress/team-a/web", hosts="shop.sub", balancer="dual"),
            step("time.wait", 60),
            step("stranger.create_child"),
            step("pipeline.add_zones"),
            step("time.wait", 60),
            step("teams.apply", "Ingress/team-a/web", balancer="cdn"),
            step("teams.apply", "Service/team-a/app", hosts="shop.sub", balancer="two"),
            step("time.wait", 60),
            step("teams.apply", "Ingress/team-a/web", mistyped=True),
            step("time.wait", 60),
            step("stranger.delegate_child"),
        ],
    ),
    EDIT_AFTER_RETAIN: Story(
        "rfc2136",
        {},
        [
            *FILL_ZONE_UNIT,
            step("tenants.create", "team-a", "www", "A"),
            step("time.wait", 60),
            step("tenants.edit", "team-a/www-a", series=2),
            step("admin.point_at_other_account", 5),
            step("machine.delay_watch", "engine", "ZoneUnitSlice", 100),
            step("tenants.abandon", "team-a/www-a"),
            step("time.wait", 60),
        ],
    ),
    UNSEEN_RECORD: Story(
        "rfc2136",
        {},
        [
            *FILL_ZONE_UNIT,
            step("provider.refuse", "api", 5),
            step("tenants.create", "dns", "api", "A"),
            step("time.wait", 5),
            step("machine.delay_watch", "core", "ZoneUnitSlice", 100),
            step("time.wait", 80),
            step("tenants.replace", "dns/api-a", "CNAME", pause=0.02),
        ],
    ),
    GUARDED_COPIES: Story(
        "no-promises",
        {"teams": "team-a team-b"},
        [
            step("wildcard.create", "team-b", "A", "AAAA"),
            step("time.wait", 60),
            step("cert_manager.begin", "team-a/c1", "_acme-challenge.shop"),
            step("time.wait", 60),
            step("wildcard.edit", 3),
            step("time.wait", 0.03),
            step("wildcard.edit", 2),
        ],
    ),
    STALLED_MOVE: Story(
        "route53",
        {"clusters": 2},
        [
            step("owner.edit_class", tags={"appthrust.io/shared": "true"}),
            step("tenants.join", "dns/www-cname-blue", ttl=300, weight=100),
            step("tenants.join", "dns/www-cname-green", ttl=300, weight=0),
            step("time.wait", 1),
            step("tenants.delete", "dns/www-cname-blue"),
            step("tenants.hand_over", "dns/www-cname-green", "team-a"),
            step("stranger.write_member", "edit", "www", "CNAME", "green", series=9),
        ],
    ),
    UNSEEN_VIEW: Story(
        "route53",
        {"pipeline": "cluster", "inside": True, "reports": "all"},
        [
            step("platform.gateway", "west", "both"),
            step("reports.watch", 60),
            step("troubles.relabel_zone"),
            step("teams.apply", "HTTPRoute/team-a/web", gateway="west"),
            step("reports.watch", 60),
        ],
    ),
    UNSEEN_SURPLUS: Story(
        "rfc2136",
        {"pipeline": "cluster", "reports": "all"},
        [
            step("teams.apply", "Service/team-a/site", balancer="dual"),
            step("teams.apply", "HTTPRoute/team-a/web", gateway="east"),
            step("reports.watch", 60),
            step("teams.apply", "Service/team-a/site", balancer="cdn"),
            step("reports.watch", 400),
        ],
    ),
}
each_cause = pytest.mark.parametrize("cause", CAUSES, ids=lambda cause: cause.name)


@each_cause
@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="a known fault")
def test_the_story_of_a_known_fault_keeps_the_promises(cause: Cause) -> None:
    if error := STORIES[cause].play():
        raise error


@pytest.mark.sample(2)
@each_cause
def test_the_search_names_the_cause(cause: Cause) -> None:
    story = STORIES[cause]
    assert Failure("", story, story.play()).shorten(0).cause == cause.name


def test_another_fault_does_not_hide_in_the_story_of_a_known_one() -> None:
    story = STORIES[LOST_DELEGATION]
    error = story.play()
    with next(rule for rule in MUTATIONS if rule.rule == "A RecordSet gets a finalizer").applied():
        assert not LOST_DELEGATION.explains(story, error)
