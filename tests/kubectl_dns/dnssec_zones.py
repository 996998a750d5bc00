"""A signed child Zone, and its NS and DS in the parent."""

from base64 import b64encode

from kubectl_dns.client.cluster import Document
from libdnsapi.dns.dnssec import ds_of
from tests.apiserver.manifests import ABSENT, changed
from tests.kubectl_dns.memory_cluster import claim, zone

LAB, SERVER = "lab.example.com", "ns.example.org"
KEY, OTHER_KEY = (f"257 3 13 {b64encode(bytes([number]) * 64).decode()}" for number in (1, 2))
RIGHT, WRONG = ds_of(LAB, KEY), ds_of(LAB, OTHER_KEY)
FOLLOWS = {"fromZone": {"name": "lab"}}
MISMATCH = [{"reason": "DSMismatch", "message": "The DS fits no key."}]


def child(state: str = "Ready", **changes: object) -> Document:
    keys = {"Unknown": {}, "Unsigned": {"keys": []}}.get(state, {"keys": [KEY]})
    signing = {"state": state, "message": f"It is {state}.", **keys} | ({"ds": [RIGHT]} if state == "Ready" else {})
    return changed(zone("lab", LAB, nameServers=[SERVER], dnssec=signing), **{"spec__dnssec": {}, **changes})


def _in_parent(type_: str, **changes: object) -> Document:
    made = claim(type_.lower(), metadata__namespace="dns", spec__a=ABSENT, status__fqdn=LAB)
    return changed(made, spec__name="lab", spec__type=type_, **changes)


NS = _in_parent("NS", spec__ns=FOLLOWS, status__nameServers=[SERVER])
DS = _in_parent("DS", spec__rdata=FOLLOWS, status__ds=[RIGHT])
NO_DS = changed(DS, status__ds=[])


def fixed(value: str) -> Document:
    return _in_parent("DS", spec__rdata={"values": [value]})
