"""The emulated clouds. Each has the zone that exists, and the zones of the load balancers' host names."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.followers.internet import HOUR, Internet
from e2e.judge.manifests import PLATFORM
from e2e.judge.scenes import Features
from e2e.judge.world import CHILD, DOMAIN, ExistingRecord
from e2e.kube import Kube
from e2e.stack import Stack
from e2e.stack.layout import ACCOUNT_ID
from e2e.stack.providers import cloudflare, processes
from e2e.suite.sources import hosted_zone

CLOUD = "cloud.example"
ELB = "us-east-1.elb.amazonaws.com"
ELB_ZONE_ID = "Z35SXDOTRQ7X7K"
"""Source: "Elastic Load Balancing endpoints and quotas"."""
CLOUD_HOSTS = [ExistingRecord(f"lb-{number}.{CLOUD}", "A", f"198.18.1.{number}") for number in range(1, 4)]
ELB_HOSTS = [ExistingRecord(f"lb-{number}.{ELB}", "A", f"198.18.2.{number}") for number in range(1, 4)]
TTL = 300


@dataclass(frozen=True)
class Account:
    """A running cloud that has the zone."""

    init_options: Sequence[str]
    dns_port: int
    child_options: Sequence[str] = ()
    """Those of `init` for the child's zone, if the cloud has one."""


@dataclass(frozen=True)
class Provider:
    """A set-up's cloud."""

    features: Features
    open_account: Callable[[Stack, Kube, Internet, Sequence[ExistingRecord]], Account]


def open_route53(stack: Stack, _: Kube, internet: Internet, existing: Sequence[ExistingRecord]) -> Account:
    """Fill the stack's emulator, and delegate to it."""
    emulator = stack.emulator
    emulator.add_aws_zone(ELB_ZONE_ID, ELB)
    zone_id = hosted_zone(emulator.http, DOMAIN)
    contents = {zone_id: existing, hosted_zone(emulator.http, CLOUD): CLOUD_HOSTS, ELB_ZONE_ID: ELB_HOSTS}
    for id_, records in contents.items():
        put = [
            RecordDocument(name=record.name, type=record.type, ttl=TTL, values=(record.value,)) for record in records
        ]
        emulator.edit(RecordEdits(hosted_zone_id=id_, put=tuple(put)))

    for zone in emulator.zones():
        name_servers = zone["nameServers"]
        assert isinstance(name_servers, list)
        servers = [str(server) for server in name_servers]
        if str(zone["name"]).removesuffix(".") == CHILD:
            internet.connect(emulator.dns_port, servers)  # its parent Zone delegates it
        else:
            _delegate(internet, str(zone["name"]), servers, emulator.dns_port)
    return Account(["--provider=route53", f"--aws-account-id={ACCOUNT_ID}", f"--zone-id={zone_id}"], emulator.dns_port)


def open_nested_route53(stack: Stack, kube: Kube, internet: Internet, existing: Sequence[ExistingRecord]) -> Account:
    """Also add an empty zone for the child."""
    child_id = hosted_zone(stack.emulator.http, CHILD)
    account = open_route53(stack, kube, internet, existing)
    options = ["--provider=route53", f"--aws-account-id={ACCOUNT_ID}", f"--zone-id={child_id}"]
    return replace(account, child_options=options)


def open_cloudflare(stack: Stack, kube: Kube, internet: Internet, existing: Sequence[ExistingRecord]) -> Account:
    """Start emulator and controller, fill the emulator, and delegate to it."""
    emulator = cloudflare.start(stack, kube, [PLATFORM])
    port = processes.read_dns_port(stack, cloudflare.NAME)
    zone_id = emulator.add_zone(DOMAIN)
    contents = {zone_id: existing, emulator.add_zone(CLOUD): CLOUD_HOSTS}
    for id_, records in contents.items():
        for record in records:
            emulator.put(id_, name=record.name, type=record.type, ttl=TTL, content=record.value)

    for zone in emulator.zones():
        _delegate(internet, zone["name"], zone["name_servers"], port)
    metadata = {"namespace": PLATFORM, "name": "cloudflare"}
    kube.apply({"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": {"token": cloudflare.TOKEN}})
    return Account(["--provider=cloudflare", "--secret=cloudflare", f"--zone-id={zone_id}"], port)


def _delegate(internet: Internet, domain: str, name_servers: Sequence[str], port: int) -> None:
    internet.connect(port, name_servers)
    internet.delegate(domain, name_servers, HOUR)


PROVIDERS = {
    "route53": Provider(
        Features(
            balancer_hosts=[record.name for record in (*CLOUD_HOSTS, *ELB_HOSTS)],
            apex_target=ELB_HOSTS[0].name,
            has_aliases=True,
            has_groups=True,
            reads_endpoints=False,
        ),
        open_route53,
    ),
    "cloudflare": Provider(
        Features(
            balancer_hosts=[record.name for record in CLOUD_HOSTS],
            apex_target=CLOUD_HOSTS[0].name,
            has_aliases=False,
            has_groups=False,
            reads_endpoints=True,
        ),
        open_cloudflare,
    ),
}
PROVIDERS["route53-grown"] = Provider(replace(PROVIDERS["route53"].features, is_grown=True), open_nested_route53)
