"""Reads the domain of the cluster's own Services from the pod's resolver configuration."""

from pathlib import Path

from libdnsapi.sources.objects.claimant import CLUSTER_DOMAIN

RESOLVER = Path("/etc/resolv.conf")
_SERVICES = "svc."


def cluster_domain(resolver: Path = RESOLVER) -> str:
    """Return the domain, or cluster.local if the resolver's configuration does not have it."""
    try:
        lines = resolver.read_text().splitlines()
    except OSError, UnicodeError:
        return CLUSTER_DOMAIN
    searched = (word for line in lines if line.startswith("search") for word in line.split()[1:])
    found = (word.removeprefix(_SERVICES).strip(".").lower() for word in searched if word.startswith(_SERVICES))
    return next(filter(None, found), CLUSTER_DOMAIN)
