# ruff: noqa: D401 — the docstring of a story tells it
"""What happens to names on an ordinary day. A story says what people do; the resolver says what comes of it."""

import random
from collections.abc import Callable
from functools import partial
from itertools import count, cycle

from e2e.judge.scenes import Features, Scene
from e2e.judge.world import ADDRESSES, CHILD, DOMAIN, MISSING_HOST, NEIGHBOUR, NEIGHBOURS_LABEL, Kind, Round, World


def change_address(scene: Scene, kind: Kind) -> None:
    """An object is published, and moves to another load balancer."""
    old, new = scene.pick_targets()
    scene.edit(scene.add(scene.host(), old, kind, must_be_met=True), target=new)


def shift_weights(scene: Scene) -> None:
    """Two weighted Ingresses share a host, and all clients move to the second. Only Route 53 publishes them."""
    old, new = scene.chance.sample(ADDRESSES, 2)
    blue = scene.add(scene.host(), old, Kind.INGRESS, weight=100, must_be_met=scene.features.has_groups)
    green = scene.add(scene.host(), new, Kind.INGRESS, weight=0, must_be_met=scene.features.has_groups)
    scene.edit(green, weight=100)
    scene.edit(blue, weight=0)


def write_endpoint(scene: Scene) -> None:
    """A team writes a DNSEndpoint, whether or not the sources read that kind."""
    scene.add(scene.host(), scene.pick_address(), Kind.ENDPOINT, must_be_met=scene.features.reads_endpoints)


def change_to_host_name_beside_text(scene: Scene) -> None:
    """An address becomes a host name where a TXT leaves no room for a CNAME."""
    site = scene.add(scene.host(), scene.pick_address(), Kind.INGRESS, must_be_met=True)
    scene.add(scene.host(), "verify=1", scene.pick_record_kind(), type="TXT", must_be_met=True)
    scene.edit(site, target=scene.chance.choice(scene.features.balancer_hosts), must_be_met=False)


def change_to_url(scene: Scene) -> None:
    """Somebody writes a URL as the target of a live Ingress."""
    site = scene.add(scene.host(), scene.pick_targets()[0], Kind.INGRESS, must_be_met=True)
    scene.edit(site, target="https://cdn.example/", has_target_annotation=True, must_be_met=False)


def join_shared_host(scene: Scene) -> None:
    """The team serves a path of its neighbour's host at the same address. Then the neighbour leaves."""
    target = scene.pick_targets()[0]
    first = scene.add(scene.host(), target, namespace=NEIGHBOUR, when=Round.EARLIER, must_be_met=True)
    scene.add(scene.host(), target, must_be_met=True)
    scene.delete(first)


def stay_behind_on_shared_host(scene: Scene) -> None:
    """Two namespaces share a host, until its owner moves to another address."""
    old, new = scene.pick_targets()
    first = scene.add(scene.host(), old, namespace=NEIGHBOUR, when=Round.EARLIER, must_be_met=True)
    scene.add(scene.host(), old)
    scene.edit(first, target=new)


def contest_host(scene: Scene) -> None:
    """The team wants its neighbour's host for another address. Then the neighbour leaves."""
    theirs, ours = scene.pick_targets()
    first = scene.add(scene.host(), theirs, namespace=NEIGHBOUR, when=Round.EARLIER, must_be_met=True)
    scene.add(scene.host(), ours)
    scene.delete(first)


def defend_host(scene: Scene) -> None:
    """The neighbour wants the team's host for another address."""
    ours, theirs = scene.pick_targets()
    scene.add(scene.host(), ours, must_be_met=True)
    scene.add(scene.host(), theirs, namespace=NEIGHBOUR, when=Round.EDITS)


def move_to_route(scene: Scene) -> None:
    """A route is added beside an Ingress, and both load balancers have host names. Then the Ingress goes."""
    old, new = scene.chance.sample(scene.features.balancer_hosts, 2)
    ingress = scene.add(scene.host(), old, Kind.INGRESS, when=Round.EARLIER, has_target_annotation=False)
    route = scene.add(scene.host(), new, Kind.ROUTE)
    scene.delete(ingress)
    scene.edit(route, must_be_met=True)


def use_wildcard_certificate(scene: Scene) -> None:
    """The certificate of an Ingress has a wildcard, which the Zone may not allow."""
    wildcard = scene.chance.choice([f"*.{DOMAIN}", f"*.{DOMAIN}", scene.host("*")])
    scene.add(scene.host(), scene.pick_targets()[0], Kind.INGRESS, certificate_hosts=(wildcard,), must_be_met=True)


def name_host_in_certificate(scene: Scene) -> None:
    """The certificate of an Ingress has a second host."""
    hosts = (scene.host(), scene.host("static"))
    scene.add(scene.host(), scene.pick_targets()[0], Kind.INGRESS, certificate_hosts=hosts, must_be_met=True)


def point_to_missing_name(scene: Scene) -> None:
    """A CNAME leads to a name in the zone that is published only later."""
    kind = scene.chance.choice([Kind.INGRESS, Kind.RECORD_SET])
    scene.add(scene.host(), scene.host("origin"), kind, has_target_annotation=True)
    scene.add(scene.host("origin"), scene.pick_address(), when=Round.EDITS, must_be_met=True)


def point_past_wildcard(scene: Scene) -> None:
    """A CNAME leads to a missing name. A wildcard higher up does not answer for it, because a nearer name exists."""
    scene.add_existing(scene.host("*"), scene.pick_address())
    scene.add_existing(scene.host("old"), scene.pick_address())
    scene.add(scene.host(), scene.host("gone.old"), Kind.INGRESS, has_target_annotation=True)


def use_unpublished_gateway(scene: Scene) -> None:
    """The target of a route's Gateway is a name in the zone that nobody publishes."""
    scene.add(scene.host(), MISSING_HOST, Kind.ROUTE)


def lose_target(scene: Scene) -> None:
    """A CNAME leads to the neighbour's name, which is then deleted."""
    origin = scene.add(scene.host("origin"), scene.pick_targets()[0], namespace=NEIGHBOUR, when=Round.EARLIER)
    scene.add(scene.host(), scene.host("origin"), Kind.INGRESS, has_target_annotation=True)
    scene.delete(origin)


def add_text_beside_cname(scene: Scene) -> None:
    """A team verifies a name that is a CNAME. Only some providers publish both."""
    target = scene.chance.choice(scene.features.balancer_hosts)
    scene.add(scene.host(), target, Kind.RECORD_SET, when=Round.EARLIER, must_be_met=True)
    scene.add(scene.host(), "verify=1", Kind.RECORD_SET, type="TXT")


def point_to_existing_record(scene: Scene) -> None:
    """An alias, or else a CNAME, leads to an unmanaged record."""
    scene.add_existing(scene.host("origin"), scene.pick_address())
    fields = {"has_target_annotation": True, "wants_alias": scene.features.has_aliases, "must_be_met": True}
    scene.add(scene.host(), scene.host("origin"), Kind.INGRESS, when=Round.FIRST, **fields)


def rely_on_wildcard(scene: Scene) -> None:
    """A wildcard answers for an Ingress without an address. Another host below it has its own."""
    usual, special = scene.pick_targets()
    if scene.chance.random() < 0.5 or scene.features.is_grown:
        scene.add_existing(scene.host("*"), usual)
    else:
        scene.add(scene.host("*"), usual, must_be_met=True)
    scene.add(scene.host(), "", Kind.INGRESS, must_be_met=True)
    scene.add(scene.host("api"), special, must_be_met=True)


def stay_below_foreign_wildcard(scene: Scene) -> None:
    """The neighbour's wildcard leads to the team's address, for a host that the team may not use. Then it moves."""
    old, new = scene.pick_targets()
    parent = f"{scene.label}.{NEIGHBOURS_LABEL}.{DOMAIN}"
    wildcard = scene.add(f"*.{parent}", old, namespace=NEIGHBOUR, when=Round.EARLIER, must_be_met=True)
    scene.add(f"www.{parent}", old, Kind.INGRESS, when=Round.EARLIER)
    scene.edit(wildcard, target=new)
    scene.is_told_all = not scene.features.is_grown


def serve_behind_cdn(scene: Scene) -> None:
    """A hand-made CNAME leads one host of an object to a CDN. Then the team leaves that host out."""
    cdn = scene.chance.choice(scene.features.balancer_hosts)
    scene.add_existing(scene.host(), cdn)
    # No controller reads this object. It makes the resolver check that the host still leads to the CDN.
    scene.add(scene.host(), cdn, Kind.INGRESS, is_opted_out=True, must_be_met=True)
    kind = scene.chance.choice([Kind.INGRESS, Kind.ROUTE])
    site = scene.add(scene.host("origin"), scene.pick_address(), kind, hosts=(scene.host("origin"), scene.host()))
    scene.edit(site, left_out_hosts=(scene.host(),), must_be_met=True)


def wait_for_address(scene: Scene) -> None:
    """A load balancer gets its address late."""
    site = scene.add(scene.host(), "", scene.chance.choice([Kind.INGRESS, Kind.SERVICE]))
    scene.edit(site, target=scene.pick_targets()[0], must_be_met=True)


def meet_equal_record(scene: Scene) -> None:
    """A hand-made record has the address already. Then the load balancer changes."""
    old, new = scene.pick_targets()
    scene.add_existing(scene.host(), old)
    scene.edit(scene.add(scene.host(), old), target=new)


def meet_equal_cname(scene: Scene) -> None:
    """A hand-made CNAME leads to the load balancer already. At Route 53, the object asks for an alias."""
    target = scene.chance.choice(scene.features.balancer_hosts)
    scene.add_existing(scene.host(), target)
    scene.add(scene.host(), target)


def meet_other_record(scene: Scene) -> None:
    """A hand-made record has another address."""
    theirs, ours = scene.pick_targets()
    scene.add_existing(scene.host(), theirs)
    scene.add(scene.host(), ours)


def ask_for_refused_name(scene: Scene) -> None:
    """An object has two hosts, and the Zone allows only one. Then the other is removed."""
    hosts = (scene.host(), f"{scene.label}.{DOMAIN}")
    site = scene.add(scene.host(), scene.pick_targets()[0], hosts=hosts)
    scene.edit(site, hosts=(scene.host(),), must_be_met=True)


def opt_out(scene: Scene) -> None:
    """An object is meant for another controller."""
    scene.add(scene.host(), scene.pick_targets()[0], is_opted_out=True)


def publish_apex_beside_mail(scene: Scene) -> None:
    """The web site at the apex has a host name as its target, and the domain gets mail."""
    scene.add(DOMAIN, scene.features.apex_target, Kind.INGRESS, must_be_met=True)
    scene.add(DOMAIN, "10 mx.mail.example.", scene.pick_record_kind(), type="MX", must_be_met=True)


def replace_previews(scene: Scene) -> None:
    """Each pull request has a host. Some are merged, and others are opened."""
    target = scene.pick_targets()[0]
    for number in range(3):
        host = scene.host(f"merged{number}")
        scene.delete(scene.add(host, target, must_be_met=True))
        scene.world.passing_hosts.add(host)
        scene.add(scene.host(f"opened{number}"), target, when=Round.EDITS, must_be_met=True)


STORIES: tuple[Callable[[Scene], None], ...] = (
    partial(change_address, kind=Kind.INGRESS),
    partial(change_address, kind=Kind.SERVICE),
    partial(change_address, kind=Kind.ROUTE),
    write_endpoint,
    change_to_host_name_beside_text,
    change_to_url,
    join_shared_host,
    stay_behind_on_shared_host,
    contest_host,
    defend_host,
    move_to_route,
    use_wildcard_certificate,
    name_host_in_certificate,
    point_to_missing_name,
    point_past_wildcard,
    use_unpublished_gateway,
    lose_target,
    point_to_existing_record,
    rely_on_wildcard,
    wait_for_address,
    meet_equal_record,
    meet_other_record,
    ask_for_refused_name,
    opt_out,
    meet_equal_cname,
    add_text_beside_cname,
    stay_below_foreign_wildcard,
    serve_behind_cdn,
    shift_weights,
    partial(change_address, kind=Kind.TCP_ROUTE),
)
WHEN_GROWN: tuple[tuple[Callable[[Scene], None], str], ...] = (
    (replace_previews, DOMAIN),
    (replace_previews, CHILD),
    (partial(change_address, kind=Kind.INGRESS), CHILD),
    (contest_host, CHILD),
    (wait_for_address, CHILD),
)
"""Further stories, each with the domain of its names."""


def generate_world(seed: int, least_names: int, features: Features) -> World:
    """Play each story once, and then again until objects ask for so many names."""
    world = World()
    chance = random.Random(seed)  # noqa: S311 — repeatable, and no secret
    stories = cycle(STORIES)
    names = 0
    for number in count():
        story = next(stories) if number else publish_apex_beside_mail
        title = story.func.__name__ if isinstance(story, partial) else story.__name__
        scene = Scene(world, features, chance, f"{title.replace('_', '-')}{number}")
        story(scene)

        hosts = scene.list_hosts()
        if scene.has_hidden_parts():
            world.hidden_hosts |= hosts
        # A command for one name reads the whole zone, so only the first scene of each story gets such commands.
        if number <= len(STORIES):
            world.sampled_hosts |= hosts
        names += len(hosts)
        if number >= len(STORIES) and names >= least_names:
            break
    if features.is_grown:
        _add_later_stories(world, features, chance)
    return world


def _add_later_stories(world: World, features: Features, chance: random.Random) -> None:
    for number, (story, domain) in enumerate(WHEN_GROWN):
        scene = Scene(world, features, chance, f"later{number}", domain)
        story(scene)
        world.sampled_hosts |= scene.list_hosts()
        if scene.has_hidden_parts():
            world.hidden_hosts |= scene.list_hosts()
