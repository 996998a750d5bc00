"""A DNS server on the simulated zone, for the adapter's real updates. Its rules are those of RFC 2136, section 3.

In a signed zone it behaves as Knot DNS 3.2 does in tests/dns_servers/test_dnssec_cnames.py.
"""

from collections import defaultdict
from collections.abc import Sequence
from functools import partial

import dns.message
import dns.rdatatype
import dns.tsig
import dns.zone
from dns.rcode import Rcode
from dns.rdataclass import RdataClass
from dns.rrset import RRset
from dns.update import UpdateMessage

from libdnsapi.engine.adapter import NameChange
from rfc2136_controller.contents import ZoneContent
from rfc2136_controller.updating import ZoneUpdate
from tests.simulation.world.plain import PlainService
from tests.simulation.world.records import DOMAIN, Key, Records, plain, remove, spelled

KEY = dns.tsig.Key("simulation", b"simulation")
SOA = "ns.example.net. admin.example.net. {} 1 1 1 1"


class RefusedError(Exception):
    """Has the response code."""


class SimulatedServer(PlainService):
    """Reads are those of the plain service."""

    async def submit(self, zone_id: str, batch: Sequence[NameChange]) -> str:
        send = partial(self._send, self._zone.now)
        await ZoneUpdate(DOMAIN, KEY, batch, send, self._content, partial(self.version, zone_id)).run()
        return ""

    async def _content(self, *, whole: bool) -> ZoneContent:
        records = await self._calls.ask(partial(self._transfer, whole=whole))
        lines = [f"{each.key.name}. {each.ttl} {each.key.type} {spelled(each)}" for each in records.values()]
        text = "\n".join((f"@ 1 SOA {SOA.format(self._copy[0])}", *lines))
        zone = dns.zone.from_text(text, DOMAIN, relativize=False, check_origin=False)
        return ZoneContent(zone.get_soa(), zone.nodes)

    async def _send(self, began: float, sent: UpdateMessage) -> Rcode:
        update = dns.message.from_wire(sent.to_wire(), keyring=KEY)
        deletes = [_key(each) for each in update.update if each.deleting and _key(each).type != "ANY"]
        creates = [_key(each) for each in update.update if not each.deleting]
        try:
            if update.update:
                await self._calls.change(partial(self._update, update), deletes, creates, began=began)
            else:
                await self._calls.ask(lambda: self._require(update.prerequisite, self._zone.records))
        except RefusedError as error:
            return error.args[0]
        return Rcode.NOERROR

    def _require(self, prerequisites: Sequence[RRset], records: Records) -> None:
        stored, required = defaultdict[Key, set[str]](set), defaultdict[Key, set[str]](set)
        stored[Key(DOMAIN, "SOA")].add(SOA.format(self._zone.version))
        for each in records.values():
            stored[each.key].add(each.value)
            stored[Key(each.key.name, "ANY")].add(each.value)
            if self._zone.is_signed:
                stored[Key(each.key.name, "RRSIG")].add(each.value)
        for each in prerequisites:
            if each.deleting is None:
                required[_key(each)].update(_values(each))
            elif bool(stored[_key(each)]) != (each.deleting is RdataClass.ANY):
                raise RefusedError(Rcode.YXRRSET if stored[_key(each)] else Rcode.NXRRSET)
        if any(stored[key] != values for key, values in required.items()):
            raise RefusedError(Rcode.NXRRSET)

    def _update(self, update: UpdateMessage, records: Records) -> None:
        """A server ignores a record that a CNAME excludes, and a new CNAME replaces the old one (3.4.2.2).

        Signatures exclude a new CNAME too. They stay until the end of the message, or go with their whole name.
        """
        self._require(update.prerequisite, records)
        signed = {each.key.name for each in records.values()} if self._zone.is_signed else set()
        for each in update.update:
            key, values = _key(each), _values(each)
            if not each.deleting and self._zone.is_refused(key.name):
                raise RefusedError(Rcode.FORMERR)
            takes_all = each.deleting is RdataClass.ANY or (key.type == "CNAME" and not each.deleting)
            there = [old for old in records.values() if key in {old.key, Key(old.key.name, "ANY")}]
            remove(records, [old for old in there if takes_all or old.value in values])
            if key.type == "ANY":
                signed.discard(key.name)
            meets_signatures = key.type == "CNAME" and key.name in signed and not there
            if not each.deleting and not meets_signatures and not self._zone.obstacle(records, key):
                self._zone.add(records, key, each.ttl, values)


def _key(record_set: RRset) -> Key:
    return Key(record_set.name.to_text(omit_final_dot=True), dns.rdatatype.to_text(record_set.rdtype))


def _values(record_set: RRset) -> list[str]:
    return [plain(each.to_text()) for each in record_set]
