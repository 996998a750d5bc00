"""Private zones at Route 53's emulator."""

from e2e.followers.site import Site
from e2e.kube import Document
from e2e.suite import manifests

VPC = "vpc-0a1b2c3d"


def private_class(site: Site) -> Document:
    """Apply a class whose zones answer in `VPC`."""
    zone_class = manifests.zone_class(f"{site.name}-private", "Retain")
    zone_class["spec"]["parameters"] |= {"zoneType": "Private", "vpcs": [{"id": VPC, "region": "eu-central-1"}]}
    zone_class["spec"]["allowedZones"]["domainNames"] = [site.domain]
    return site.kube.apply(zone_class)
