"""A fresh world with two Zones and a pipeline, and what it publishes."""

from tests.sources_controller.world import GATEWAYS, HTTP_ROUTES, World


def fresh() -> World:
    world = World()
    world.install(HTTP_ROUTES, GATEWAYS)
    world.zone("example.com")
    world.zone("sub.example.com")
    world.cluster_provider("main", "example-com")
    return world


def published(world: World) -> list[tuple[str, str]]:
    """Return name and spec of each RecordSet of the pipeline `main`."""
    return sorted(
        (one["metadata"]["name"], str(sorted(one["spec"].items())))
        for one in world.record_sets()
        if one["metadata"]["annotations"]["sources.dns.appthrust.io/owner-id"] == "main"
    )
