"""Stories in which a pair of Zones still breaks a promise."""

import pytest

from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.judge.judge import BrokenPromiseError


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="only the leader's new type can keep the name")
def test_a_copy_that_is_deleted_while_its_replacement_is_frozen_comes_back_as_it_was() -> None:
    with PairSimulation("route53", follower="azure") as s:
        s.tenants.create("dns", "shop", "TXT")
        s.follower.follow()
        s.time.wait(90)
        s.tenants.replace("dns/shop-txt", "CNAME")
        s.time.wait(5)
        s.owner.pause()
        s.time.wait(200)
        s.follower.delete_copy("shop")
        s.time.wait(40)


@pytest.mark.xfail(strict=True, raises=BrokenPromiseError, reason="the old entry stays for a moment; core ignores it")
def test_the_entry_of_a_copy_that_returns_during_its_edit_is_not_programmed() -> None:
    with PairSimulation("rfc2136", most_deletions=1, follower="route53", other_domain=True) as s:
        s.follower.follow()
        s.owner.allow_adoption(allowed=True)
        s.tenants.create("dns", "www", "CNAME", series=1, size=2)
        s.tenants.edit("dns/www-cname", size=2, ttl=600)
        s.tenants.create("team-a", "api", "A", series=1, size=2)
        s.tenants.create("dns", "mail", "CNAME", series=1, size=2)
        s.tenants.edit("dns/mail-cname", size=2, ttl=600)
        s.time.wait(60)
        s.follower.provider.throttle("write", skip=3)
        s.tenants.edit("dns/mail-cname", size=2)
        s.time.wait(1)
        s.follower.machine.kill_at("engine", after=True, skip=1, down_for=1)
        s.follower.delete_copy("mail")
