"""CNAMEs on a DNS server that signs the zone."""

from tests.simulation.helpers import WWW, answers, publish, status
from tests.simulation.simulation import Simulation


def test_a_signed_cname_is_edited() -> None:
    with Simulation("rfc2136") as s:
        s.account.sign_zone()
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(90)
        first = answers(s, "www", "CNAME")
        s.tenants.edit("team-a/www-cname", series=2)
        s.time.wait(30)
        second = answers(s, "www", "CNAME")
    assert second not in ([], first)


def test_a_signed_address_becomes_a_cname() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www")
        s.account.sign_zone()
        s.tenants.replace(WWW, "CNAME", pause=1)
        s.time.wait(30)
        alias, said = answers(s, "www", "CNAME"), status(s, "team-a/www-cname")
    assert alias
    assert said.startswith("Programmed")


def test_a_strangers_record_of_a_rare_type_is_not_deleted_with_a_signed_name() -> None:
    with Simulation("rfc2136") as s:
        publish(s, "www")
        s.account.sign_zone()
        s.stranger.add_rare_type(skip=1)
        s.tenants.replace(WWW, "CNAME", pause=1)
        s.time.wait(30)
        theirs = answers(s, "www", "EUI48")
    assert theirs
