"""The quickstart at Route 53. Its controller and emulator are part of every stack."""

from contextlib import closing
from functools import cache

from e2e.claims import DNS, owner_name
from e2e.emulators.route53.remote import Remote
from e2e.kube import Document, Kube
from e2e.route53_records import Route53Reader
from e2e.stack import Stack, demo

TITLE = "Route 53"


def demonstrate(stack: Stack, kube: Kube, say: demo.Say) -> tuple[demo.Result, list[str]]:
    """Run the example."""
    return run(kube, stack.emulator, say), hints(stack.emulator, "www.quickstart.example.com")


def hints(emulator: Remote, name: str = "NAME") -> list[str]:
    """Return commands that query the emulator."""
    host, _, port = emulator.dns.rpartition(":")
    return [
        "aws route53 list-hosted-zones           # the emulator answers",
        f"curl -s {emulator.http}/_control/counters",
        f"dig @{host} -p {port} {name}",
    ]


def run(kube: Kube, emulator: Remote, say: demo.Say) -> demo.Result:
    """Apply the example anew and read it back from the emulator. Raises DemoError."""
    manifests = demo.documents()
    (metadata,) = (one["metadata"] for one in manifests if one["kind"] == "Zone")
    demo.remove(kube, manifests, say)
    emulator.reset_counters()
    with closing(Route53Reader(emulator.http)) as reader:
        records = cache(reader.records)  # one listing, because the emulator limits requests

        def read(claim: Document) -> demo.Answer:
            zone = kube.get(DNS, "Zone", metadata["namespace"], metadata["name"])
            domain, zone_id = zone["spec"]["domainName"], zone["status"]["provider"]["data"]["hostedZoneID"]
            if claim["kind"] == "Zone":
                return f"{domain}.", tuple(reader.name_servers(zone_id))
            name = owner_name(claim, domain)
            found = records(zone_id).get((name, claim["spec"]["type"]))
            return name, found.shown() if found else ()

        return demo.publish(kube, manifests, read, emulator.calls)
