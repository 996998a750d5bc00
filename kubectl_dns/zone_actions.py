"""Commands about one Zone: finding it, and asking the controllers for something by an annotation."""

from collections.abc import Iterator, Mapping
from contextlib import contextmanager

from kubectl_dns import claims, zone_facts
from kubectl_dns.claims import Document, ZoneKey, named
from kubectl_dns.cluster import Cluster, collection
from kubectl_dns.errors import NOT_FOUND, RequestError
from kubectl_dns.options import ConnectionOptions, namespace_of

MERGE = "application/merge-patch+json"


def key_of(text: str, connection: ConnectionOptions) -> ZoneKey:
    """Return namespace and name from [NAMESPACE/]NAME."""
    return named(text, "" if "/" in text else namespace_of(connection))


def named_zone(cluster: Cluster, key: ZoneKey) -> Document:
    """Return the Zone that a person has named. Raises RequestError."""
    with choices(cluster, key):
        return cluster.get("zones", key[1], key[0])


@contextmanager
def choices(cluster: Cluster, key: ZoneKey) -> Iterator[None]:
    """If a Zone is not found because its name is a domain, list the Zones of that domain. There can be several."""
    try:
        yield
    except RequestError as error:
        if error.status == NOT_FOUND:
            error.hints = zones_of_domain(cluster, key)
        raise


def zones_of_domain(cluster: Cluster, key: ZoneKey) -> tuple[str, ...]:
    """Return lines that offer the Zones of a domain that was written in place of a Zone's name, if it was."""
    zones = claims.readable(cluster, "zones", [""]) or claims.readable(cluster, "zones", [key[0]])
    fitting = [one for one in zones if one["spec"]["domainName"] == key[1].rstrip(".").lower()]
    if not fitting or any(claims.key_of(one)[1] == key[1] for one in fitting):
        return ()
    listed = (f"  {'/'.join(claims.key_of(one))}  {zone_facts.visibility(one)}".rstrip() for one in fitting)
    return f"{key[1]} is a domain. Write NAMESPACE/NAME of the Zone that you mean:", *listed


def annotate(cluster: Cluster, resource: str, key: ZoneKey, annotations: Mapping[str, str | None]) -> None:
    """Set annotations; None removes one."""
    patch(cluster, resource, key, {"metadata": {"annotations": annotations}})


def patch(cluster: Cluster, resource: str, key: ZoneKey, content: Mapping[str, object]) -> None:
    """Change parts of an object; None removes a field."""
    cluster.request("PATCH", f"{collection(resource, key[0])}/{key[1]}", content, MERGE)
