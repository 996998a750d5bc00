"""A world with a pipeline, and its commands."""

from collections.abc import Iterator
from contextlib import contextmanager

from tests.simulation.reports.readers import User
from tests.simulation.reports.simulation import HeardSourcesSimulation

WEB, ROUTE = "Ingress/team-a/web", "HTTPRoute/team-a/web"


@contextmanager
def story(**options: object) -> Iterator[HeardSourcesSimulation]:
    """The pipeline has no domain filter, like that of `init`."""
    s = HeardSourcesSimulation("route53", **{"pipeline": "cluster", **options})
    try:
        s.pipeline.apply(domainFilter={"exclude": []})
        yield s
    finally:
        s.time.close()


def run(s: HeardSourcesSimulation, *arguments: str, user: User = User.TEAM) -> tuple[int, dict]:
    return s.reports.readers.run(user, "team-a", *arguments, "--namespace=team-a")
