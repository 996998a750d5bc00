"""Simple records of ExternalDNS, and their markers."""

from libdnsapi.engine.adapter import RecordKey, RecordSet

HERITAGE = '"heritage=external-dns,external-dns/owner=prod,external-dns/resource=ingress/app/web"'


def record(name: str, type_: str, *values: str) -> RecordSet:
    return RecordSet(RecordKey(_full(name), type_), 300, values)


def marker(name: str, value: str = HERITAGE) -> RecordSet:
    return record(name, "TXT", value)


def _full(name: str) -> str:
    return "example.com" if name == "@" else f"{name}.example.com"
