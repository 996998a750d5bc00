"""Several teams want one name. Each is told the truth, and the step for the Zone's owner gives the name away."""

import re
import shlex
from collections.abc import Callable

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.installation import (
    ADDRESS,
    NEIGHBOUR,
    TEAM,
    Installation,
    explain,
    ingress,
    list_problems,
)
from tests.kubectl_dns.whole_zone.running import ADOPTS, ZONE, record_set, stranger
from tests.sources_controller.world import INGRESSES

pytestmark = pytest.mark.slow
HOST, OLD_ADDRESS, THIRD_ADDRESS, THIRD = "app.example.com", "203.0.113.9", "198.51.100.3", "team-c"
DELAY = 400
Install = Callable[..., Installation]


def allow(pattern: str, **labels: str) -> Document:
    records = [{"name": {"pattern": pattern}, "types": ["A", "AAAA", "CNAME"]}]
    return {"namespaces": {"selector": {"matchLabels": labels}}, "records": records}


OPEN, GRANTED = allow("[a-z]+", team="yes"), allow("app|status", chosen="yes")


def start(install: Install, *rules: Document, unmanaged: tuple[object, ...] = ()) -> Installation:
    cluster = install(*unmanaged, protection={}, allowedRecordSets=[*rules])
    cluster.run(
        cluster.api.merge_patch(NAMESPACES, ObjectKey("", TEAM), {"metadata": {"labels": {"chosen": "yes"}}}),
        cluster.api.create(NAMESPACES, "", {"metadata": {"name": THIRD, "labels": {"team": "yes"}}}),
    )
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    return cluster


def read_step(explained: str) -> str:
    (step,) = re.findall(r"Who can act: (.+)", explained)
    assert step.startswith("owner of the Zone."), explained
    return step


def take(cluster: Installation, step: str) -> None:
    """Make the removals that a step names, and wait for the deletion delay. The name must answer all the time."""
    for namespace, name in re.findall(r"removed from Ingress ([\w-]+)/(\w+)", step):
        cluster.run(cluster.api.merge_patch(INGRESSES, ObjectKey(namespace, name), {"spec": {"rules": []}}))
    for key in re.findall(r"delete RecordSet (\S+\w)", step):
        cluster.run(cluster.api.delete(RECORD_SETS, ObjectKey.parse(key)))
    for _ in range(DELAY // 10):
        assert cluster.answer(HOST)
        cluster.run(seconds=10)


def explain_as_owner(*, status: int) -> str:
    return called("explain", HOST, "--no-dns", f"--namespace={ZONE.namespace}").expect(status).out


def test_a_team_is_sent_to_the_owner_for_a_name_that_it_was_granted(install: Install) -> None:
    cluster = start(install, GRANTED)
    cluster.put(record_set(ZONE.namespace, "app", "A", OLD_ADDRESS), ingress(HOST))

    cluster.tenant = TEAM
    for_team = read_step(explain(HOST, "--no-dns", "--as=alice", "--context=prod").out)
    assert for_team.endswith(f"kubectl dns explain {HOST} --namespace bench --context=prod")
    assert list_problems()["problems"][0]["who"] == "owner of the Zone"

    cluster.tenant = ""
    for_owner = read_step(called(*shlex.split(for_team.partition("kubectl dns ")[2]), "--no-dns").out)
    assert "delete RecordSet bench/app-a." in for_owner
    assert list_problems()["problems"][0]["nextStep"] in for_owner
    take(cluster, for_owner)
    assert cluster.answer(HOST) == [ADDRESS]


def test_the_step_also_names_a_team_that_waits_before_the_chosen_one(install: Install) -> None:
    cluster = start(install, OPEN, GRANTED)
    cluster.put(ingress(HOST, OLD_ADDRESS, NEIGHBOUR), ingress(HOST, THIRD_ADDRESS, THIRD), ingress(HOST))

    take(cluster, read_step(explain_as_owner(status=0)))

    assert cluster.answer(HOST) == [ADDRESS]


def test_the_owner_can_still_choose_while_the_deleted_record_waits(install: Install) -> None:
    cluster = start(install, OPEN, GRANTED)
    cluster.put(ingress(HOST, OLD_ADDRESS, NEIGHBOUR), ingress(HOST, THIRD_ADDRESS, THIRD), ingress(HOST))
    cluster.run(cluster.api.delete(INGRESSES, ObjectKey(NEIGHBOUR, "app")))

    (step,) = re.findall("To give Ingress team-a/app the name.+", explain_as_owner(status=1))
    take(cluster, step)

    assert cluster.answer(HOST) == [ADDRESS]


def test_the_owner_is_not_told_to_admit_the_holder_again(install: Install) -> None:
    cluster = start(install, OPEN)
    cluster.put(ingress(HOST, OLD_ADDRESS, NEIGHBOUR), ingress(HOST))
    assert "Who can act" not in explain_as_owner(status=0)

    cluster.run(cluster.api.merge_patch(ZONES, ZONE, {"spec": {"allowedRecordSets": [GRANTED]}}))
    step = read_step(explain_as_owner(status=1))
    assert "Ingress team-b" not in step
    take(cluster, step)

    assert cluster.answer(HOST) == [ADDRESS]


def test_a_rule_for_a_shared_subdomain_favours_a_team_only_over_the_owner(install: Install) -> None:
    cluster = start(install, allow(r".+\.apps", team="yes"))
    cluster.put(ingress("blog.apps.example.com", OLD_ADDRESS, NEIGHBOUR), ingress("blog.apps.example.com"))
    cluster.put(record_set(ZONE.namespace, "shop.apps", "A", OLD_ADDRESS), ingress("shop.apps.example.com"))

    actors = {problem["name"]: problem["who"] for problem in list_problems()["problems"]}

    assert actors == {"blog.apps.example.com": "author", "shop.apps.example.com": "owner of the Zone"}


def test_the_owner_gets_a_hand_made_record_for_which_a_team_asked_first(install: Install) -> None:
    cluster = start(install, OPEN, unmanaged=(stranger("app", "A", OLD_ADDRESS),))
    cluster.put(ingress(HOST), record_set(ZONE.namespace, "app", "A", OLD_ADDRESS, adoption=ADOPTS))

    assert "To give RecordSet bench/app-a the name" in explain_as_owner(status=1)
    own = called("explain", "recordset/app-a", "--no-dns", "--namespace=bench").out
    take(cluster, read_step(own))

    assert called("explain", HOST, "--no-dns", "--namespace=bench").status == 0


def test_only_the_next_in_line_is_promised_the_name(install: Install) -> None:
    cluster = start(install, OPEN)
    cluster.put(ingress(HOST, OLD_ADDRESS, NEIGHBOUR), ingress(HOST, THIRD_ADDRESS, THIRD), ingress(HOST))
    cluster.run(cluster.api.delete(INGRESSES, ObjectKey(NEIGHBOUR, "app")))

    cluster.tenant = THIRD
    assert "can take over then" in called("explain", "ingress/app", "--no-dns", f"--namespace={THIRD}").out
    cluster.tenant = TEAM
    behind = explain("ingress/app").out
    assert re.search(r"goes to RecordSet team-c/\S+, which waits before this one", behind)
    assert not re.search("takes? over", behind)

    cluster.run(cluster.api.delete(INGRESSES, ObjectKey(THIRD, "app")))
    assert "can take over then" in explain("ingress/app").out
    cluster.run(seconds=DELAY)
    assert cluster.answer(HOST) == [ADDRESS]


def test_a_reserved_name_is_the_owners_matter_and_take_over_names_who_waits(install: Install) -> None:
    cluster = start(install, OPEN)
    kept = record_set(NEIGHBOUR, "app", "A", OLD_ADDRESS)
    cluster.put(kept)
    cluster.run(cluster.api.delete(RECORD_SETS, ObjectKey(NEIGHBOUR, "app-a")))
    assert called("keep", str(ZONE), "--yes").status == 0
    cluster.put(ingress(HOST))

    listed = called("take-over", "--dry-run", "--timeout=0")
    assert re.search(rf"{HOST}  A  team-a/\S+: The Zone's owner has kept this record", listed.out)
    assert (listed.status, "not fully compared" in listed.err) == (0, False)

    cluster.tenant = TEAM
    read_step(explain("ingress/app").out)
    assert "create its RecordSet there and delete it" in list_problems()["problems"][0]["nextStep"]
    cluster.put(kept)
    take(cluster, "delete RecordSet team-b/app-a")
    assert cluster.answer(HOST) == [ADDRESS]


@pytest.mark.parametrize(
    ("in_the_way", "with_ipv6"),
    [(stranger("app", "CNAME", "old.example.net."), False), (stranger("app", "A", OLD_ADDRESS), True)],
    ids=["a CNAME in place of the A", "an AAAA that waits beside a conflicting A"],
)
def test_a_team_sees_one_command_for_an_unmanaged_record_and_it_works(
    *, in_the_way: object, with_ipv6: bool, install: Install
) -> None:
    cluster = start(install, OPEN, unmanaged=(in_the_way,))
    cluster.put(ingress(HOST, target=f"{ADDRESS},2001:db8::1" if with_ipv6 else ADDRESS))

    cluster.tenant = TEAM
    listed = called("records", "--problems", f"--namespace={TEAM}")
    commands = [re.findall(r"kubectl dns (take-over[^`\n]*)", text) for text in (explain(HOST).out, listed.err)]
    (command,) = set(commands[0])
    assert set(commands[1]) == {command}

    cluster.tenant = ""
    (code,) = re.findall(r"--confirm (\w{12})", called(*shlex.split(command), "--dry-run").err)
    assert called(*shlex.split(command), "--confirm", code).status == 0
    cluster.run()
    assert (cluster.answer(HOST), list_problems()["problems"]) == ([ADDRESS], [])
