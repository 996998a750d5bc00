"""`make demo-switch`: all names move to a second cluster and back, and removing that cluster costs no answer."""

import shlex
import shutil
import sys
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path
from textwrap import indent

import typer

from e2e.active_passive.accounts import BIND, build_values
from e2e.active_passive.answers import Question, watch
from e2e.active_passive.clusters import Cluster, run_pair
from e2e.active_passive.site import ADDRESSES, Site, uninstall
from e2e.claims import DNS
from e2e.followers.internet import HOUR, Internet
from e2e.followers.site import outlast
from e2e.nameservers.server import HOST, StartError
from e2e.stack import Stack
from e2e.stack.__main__ import EXPECTED_ERRORS
from e2e.stack.demo import DemoError
from e2e.stack.layout import ROOT
from e2e.toolchain import endings


def run(site: Site, internet: Internet, *, keep: bool) -> None:
    """Play the replacement. Raises DemoError if the resolver misses an answer, and AssertionError."""
    blue, green = site.pair
    print("\n1. Blue publishes two Ingresses, an MX and a child Zone on BIND, with `activePassive: {group: prod}`.")
    site.publish()
    questions = _delegate(site, internet)
    _show(site, questions, blue)

    with watch(questions) as seen:
        print("\n2. Green applies the same manifests. It is passive, and only compares.")
        site.join()
        command = f"kubectl dns zones --namespace {site.name} --context green"
        print(indent(f"$ {command}\n{green.shell.run(command)}", "   "))
        _show(site, questions, blue)

        for heading, cluster in (("3. Switch to green.", green), ("4. Switch back to blue.", blue)):
            print(f"\n{heading} The code is from `kubectl dns activate --dry-run`.")
            print(indent(site.switch(cluster), "   "))
            _show(site, questions, cluster)

        if not keep:
            print("\n5. Green is passive again. Delete its RecordSets and Zones, and stop it.")
            print(indent(uninstall(green), "   "))
            Stack.down(green.stack.layout.directory)
            _show(site, questions, blue)
    if missed := [question.name for question, answers in seen.items() if "" in answers]:
        raise DemoError(f"the resolver missed an answer for {', '.join(missed)}")
    print("\nThe resolver was asked for every name each second, and missed no answer.")
    print("To set this up, read docs/how-to/replace-a-cluster.md.")


def _delegate(site: Site, internet: Internet) -> list[Question]:
    """Make the servers reachable from the root. Return the questions for the resolver."""
    for domain in site.domains:
        servers = site.pair.blue.kube.get(DNS, "Zone", site.name, domain.name)["status"]["nameServers"]
        internet.connect(domain.account.dns_port, servers)
        if domain in site.parents:
            internet.delegate(domain.name, servers, HOUR)
    return [question._replace(port=internet.ports[0]) for question in (*site.hosts, *site.constants)]


def _show(site: Site, questions: Sequence[Question], active: Cluster) -> None:
    outlast(site.parents[0].ttl)
    print("   The resolver answers:")
    for question in questions:
        answer = question.ask()
        print(f"     {question.name:20} {question.type:3} {answer or 'no answer'}")
        if question.type == "A" and answer != ADDRESSES[active.name]:
            raise DemoError(f"{question.name} does not lead to {active.name}")


def _print_hints(site: Site) -> None:
    host = site.hosts[0]
    print("\nBoth clusters and BIND keep running until `make down`. Try:")
    print("  . .venv/bin/activate")
    print(f"  export KUBECONFIG={shlex.quote(str(site.pair.blue.shell.kubeconfig))}")
    print("  kubectl dns activate --context green")
    print(f"  dig +short @{HOST} -p {host.port} {host.name}")


def main(directory: Path = ROOT / ".local" / "demo-switch", *, keep: bool = False) -> None:
    """Run the demo on two stacks of its own. With --keep, neither cluster is removed."""
    if not sys.platform.startswith("linux"):
        sys.exit("error: this demo needs Linux, because each server gets its own loopback address")
    directory = directory.absolute()
    shutil.rmtree(directory / "dns", ignore_errors=True)
    try:
        with run_pair(directory, print, build_values([BIND]), keep=keep) as pair, ExitStack() as started:
            site = Site("shop", pair, [BIND], with_children=True)
            run(site, Internet(directory / "dns", started, with_unbound=False), keep=keep)
            if keep:
                _print_hints(site)
    except (*EXPECTED_ERRORS, AssertionError, StartError) as error:
        sys.exit(f"error: {error}\nThe logs are below {directory}.")


if __name__ == "__main__":
    endings.make_orderly()
    typer.run(main)
