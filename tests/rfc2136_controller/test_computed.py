"""Types from which servers compute answers: their names, and the types that they exclude."""

import dns.tsig
import dns.update
import pytest
from dns.rcode import Rcode

from libdnsapi.engine.adapter import NameChange
from rfc2136_controller.computed import describe
from rfc2136_controller.dialect import Rfc2136Dialect
from rfc2136_controller.updating import ZoneUpdate
from tests.rfc2136_controller.records import DOMAIN, record_set


@pytest.mark.parametrize(
    ("code", "data", "described"),
    [
        (65401, b"\x02lb\x00", ("ALIAS", "lb.")),
        (65280, b"\x02lb\x00", ("ANAME", "lb.")),
        (65305, b"\x02lb\x00", ("ANAME", "lb.")),
        (65357, b"\xff", ("ALIAS", "an unknown target")),
        (65402, b"\x00\x1c\x06secret", ("LUA AAAA", "a script")),
        (65402, b"", ("LUA TYPE0", "a script")),
    ],
)
def test_a_computed_record_has_a_readable_type(code: int, data: bytes, described: tuple[str, str]) -> None:
    assert describe(code, data) == described


@pytest.mark.parametrize(
    ("type_", "excluded"),
    [
        ("ALIAS", "A AAAA CNAME"),
        ("ANAME", "A AAAA CNAME"),
        ("APP", "A AAAA CNAME"),
        ("LUA A", "A AAAA CNAME"),
        ("LUA AAAA", "A AAAA CNAME"),
        ("LUA TXT", "CNAME TXT"),
        ("LUA CNAME", "A AAAA CNAME MX TXT"),
        ("AAAA", "CNAME"),
    ],
)
def test_it_excludes_the_types_whose_answers_it_would_mix_with(type_: str, excluded: str) -> None:
    ours, dialect = [each for each in ("A", "AAAA", "CNAME", "MX", "TXT") if each != type_], Rfc2136Dialect()
    assert [each for each in ours if dialect.excludes(type_, each)] == excluded.split()
    assert [each for each in ours if dialect.excludes(each, type_)] == excluded.split()


async def test_a_server_that_takes_no_private_types_as_prerequisites_gets_the_update_without_them() -> None:
    applied: list[dns.update.UpdateMessage] = []

    async def send(update: dns.update.UpdateMessage) -> Rcode:
        if any(rrset.rdtype >= 65280 for rrset in update.prerequisite):
            return Rcode.FORMERR
        applied.append(update)
        return Rcode.NOERROR

    async def unused(**_: object) -> None:
        raise AssertionError

    address, text = record_set("www", "A", "192.0.2.1"), record_set("www", "TXT", '"x"')
    batch, key = [NameChange(address.key.name, (), (address,), (text,))], dns.tsig.Key("dnsapi", "c2VjcmV0")
    await ZoneUpdate(DOMAIN, key, batch, send, unused, unused).run()  # type: ignore[arg-type]
    (update,) = applied
    assert [rrset.rdtype.name for rrset in update.prerequisite] == ["A", "CNAME"]
