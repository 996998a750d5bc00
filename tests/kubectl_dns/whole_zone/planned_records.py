"""The provider's records, as they are and as a plan says that they will be."""

from kubectl_dns.client.cluster import Document
from tests.kubectl_dns.whole_zone.publishing import Publishing

Records = dict[tuple[str, str], tuple[int, list[str]]]


def read_records(running: Publishing, zone_id: str) -> Records:
    records = {}
    for key, found in running.route53.records(zone_id).items():
        if key.type not in ("NS", "SOA"):
            records[key.name, str(key.type)] = (found.ttl, sorted(value.rstrip(".") for value in found.values))
    return records


def follow_plan(records: Records, changes: list[Document]) -> Records:
    """Return the records after the accepted lines of a plan."""
    after = dict(records)
    for change in changes:
        if change["verdict"] != "accepted" or change["action"] == "none":
            continue
        if change["action"] == "delete":
            del after[change["name"], change["type"]]
        elif change["name"] and change.get("addressKnown", True):
            after[change["name"], change["type"]] = (change["after"]["ttl"], sorted(change["after"]["values"]))
    return after
