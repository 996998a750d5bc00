"""`kubectl dns` reads what the real controllers store in a protected Zone, and they follow what it writes."""

import json
from pathlib import Path

import yaml

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.helpers import answers, publish
from tests.simulation.simulation import Simulation
from tests.simulation.stories.commands import dns
from tests.simulation.stories.ownership.contests import block_a_change, contest
from tests.simulation.stories.protection.zones import published
from tests.simulation.stories.sources.hosts import WEB
from tests.simulation.world.records import DOMAIN


def states(s: Simulation) -> list[str]:
    return [one["state"] for one in json.loads(dns(s, "records -A -o=json"))["items"]]


def test_confirm_deletes_one_waiting_name_and_undo_brings_back_the_other() -> None:
    with Simulation("route53", protected=True) as s:
        publish(s, "api", "www")
        s.tenants.delete(*s.claims)
        s.time.wait(20)
        assert states(s) == ["Leaving", "Leaving"]
        dns(s, f"confirm {DOMAIN} api.{DOMAIN} --yes")
        s.time.wait(20)
        assert (answers(s, "api"), bool(answers(s))) == ([], True)

        (manifest,) = yaml.safe_load_all(dns(s, f"undo www.{DOMAIN}"))
        s.world.run(s.world.api.create(RECORD_SETS, "team-a", manifest))
        s.time.wait(90)
        assert states(s) == ["Live"]


def test_plan_foresees_a_hold_and_one_confirm_ends_it_with_the_delay(tmp_path: Path) -> None:
    with Simulation("route53", protected=True, most_deletions=100) as s:
        publish(s, *"abcde", "www")
        stored = [s.world.api.read(RECORD_SETS, key) for key in s.world.api.keys(RECORD_SETS)]
        (tmp_path / "old.yaml").write_text(yaml.safe_dump_all(stored))
        (tmp_path / "new.yaml").touch()
        assert "will hold 6 deletions" in dns(s, f"plan -f {tmp_path}/new.yaml --old {tmp_path}/old.yaml")

        s.tenants.delete_namespace("team-a")
        s.time.wait(30)
        shown = json.loads(dns(s, f"confirm {DOMAIN} --dry-run -o=json"))
        assert (states(s), len(shown["recordSets"])) == (["Held"] * 6, 6)

        dns(s, f"confirm {DOMAIN} --yes --held {shown['token']}")
        s.time.wait(90)
        assert (states(s), answers(s)) == ([], [])


def test_confirm_lists_the_kept_record_that_has_not_come_back_to_a_deleted_zone() -> None:
    with Simulation("route53", protected=True, most_deletions=100, deletes_zones=True) as s:
        publish(s, *"abcde", "www")
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        s.owner.keep()
        s.time.wait(30)
        s.owner.delete_zone(with_ledger=True)
        s.time.wait(30)
        publish(s, *"abcde")

        shown = json.loads(dns(s, f"confirm {DOMAIN} --dry-run -o=json"))
        assert (states(s), len(shown["recordSets"])) == (["Live"] * 5 + ["Held"], 1)
        publish(s, "www")
        assert states(s) == ["Live"] * 6


def test_a_restore_deletes_no_record_that_waited_in_the_backup() -> None:
    with published() as s:
        s.teams.delete(WEB)
        s.time.wait(20)
        dns(s, "restore --in-cluster")
        s.time.wait(400)
        assert "1 to release" in dns(s, "restore --yes --timeout=0")
        s.time.wait(60)
        assert (states(s), bool(s.answer("www"))) == ([], True)


def test_a_record_that_stays_for_a_blocked_successor_is_listed_with_its_cause() -> None:
    with Simulation("rfc2136") as s:
        block_a_change(s)
        s.time.wait(20)
        assert "stays until RecordSet team-a/www-cname can replace it" in dns(s, "records -A -o=json")


def test_a_held_record_that_another_namespace_wants_is_listed_once() -> None:
    with Simulation("rfc2136", most_deletions=1) as s:
        publish(s, "api")
        contest(s)
        s.tenants.delete_namespace("team-a")
        s.time.wait(200)
        assert states(s).count("Held") == 2
        s.tenants.delete("team-b/www-a")
        s.time.wait(20)
        assert len([*yaml.safe_load_all(dns(s, "keep example.com --dry-run"))]) == 2
