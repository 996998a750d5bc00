"""`make demo-failover`: BIND and Knot DNS serve one domain together. BIND stops, and every name still answers."""

import shutil
import sys
from contextlib import ExitStack
from pathlib import Path

import typer

from e2e.followers.internet import HOUR
from e2e.followers.site import HOSTS, TTL, Site, outlast
from e2e.nameservers.server import StartError
from e2e.stack import Stack, up
from e2e.stack.__main__ import EXPECTED_ERRORS
from e2e.stack.demo import DemoError, Say
from e2e.stack.layout import ROOT
from e2e.stack.providers import rfc2136
from e2e.toolchain import endings

_EDITED = "198.51.100.1"


def run(site: Site, say: Say) -> None:
    """Play the outage. Raises DemoError if the resolver misses an answer, and DeadlineError."""
    say(f"\n1. A team publishes {len(HOSTS)} records in {site.domain}. Its Zone, bind, is on a BIND server.")
    leader = site.leader()

    say("\n2. The owner adds a Zone on a Knot DNS server, with `follows: {name: bind, serve: Together}`.")
    follower = site.follower(leader.zone, "Together")
    status = site.reaches(follower.zone, "Serving")
    say(f"   It is Serving, with {status['equal']} equal record sets. The domain is delegated to both servers:")
    for one in (leader, follower):
        say(f"     {site.name_servers(one.zone)[0]:22} {site.connect(one).host}")
    site.internet.delegate(site.domain, status["nameServers"], HOUR)

    say("\n3. A resolver looks up each name, beginning at a private root.")
    _show(site, HOSTS, say)

    say("\n4. The BIND server stops. When its cached answers have expired, the resolver looks them up again.")
    leader.server.stop()
    outlast(TTL)
    _show(site, HOSTS, say)

    say("\n5. The team edits www while that server is still down.")
    site.apply(site.host(leader.zone, "www", _EDITED))
    site.await_answers(follower.server.port, {"www": _EDITED})
    outlast(TTL)
    _show(site, {"www": _EDITED}, say)
    say("\nEvery name answered with one of two servers down. To set this up, read docs/how-to/followers.md.")


def _show(site: Site, wanted: dict[str, str], say: Say) -> None:
    answers = site.answers(site.internet.ports[0], wanted)
    for name, answer in zip(site.names(answers), answers.values(), strict=True):
        say(f"     {name:22} {answer or 'no answer'}")
    if answers != wanted:
        raise DemoError("the resolver gave a wrong answer, or none")


def main(directory: Path = ROOT / ".local" / "demo-failover") -> None:
    """Run the demo on a stack of its own, and stop everything again."""
    if not sys.platform.startswith("linux"):
        sys.exit("error: this demo needs Linux, because each server gets its own loopback address")
    directory = directory.absolute()
    Stack.down(directory)
    shutil.rmtree(directory / "dns", ignore_errors=True)  # records of an earlier run would be conflicts
    try:
        with ExitStack() as started:
            started.callback(Stack.down, directory)
            stack = up(directory, print, chosen=None)
            rfc2136.start(stack)
            run(Site("corp", stack, directory / "dns", started, with_unbound=False), print)
    except (*EXPECTED_ERRORS, StartError) as error:
        sys.exit(f"error: {error}\nThe logs are in {directory / 'logs'} and {directory / 'dns'}.")


if __name__ == "__main__":
    endings.make_orderly()
    typer.run(main)
