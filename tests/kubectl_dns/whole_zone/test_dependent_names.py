"""Users learn which records wait because other people's names depend on theirs, and each step that they get works."""

import json
import os
import re
import shlex
from collections.abc import Callable
from pathlib import Path
from random import Random
from types import SimpleNamespace

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.plans import dry_run
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.names import LIST_UNMANAGED_ANNOTATION
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import TEAMS, ZONE, read_json, record_set, stranger

Publish = Callable[..., Publishing]
FIRST_SEED = int(os.environ.get("PLAN_SEED", "0"))
SEEDS = range(FIRST_SEED, FIRST_SEED + int(os.environ.get("PLAN_ZONES", "4")))
TEAM, OTHER = TEAMS
THEIRS, OURS, SERVER = "192.0.2.20", "203.0.113.9", "ns.example.net"
VALUES = {"A": OURS, "AAAA": "2001:db8::9", "TXT": "text", "NS": SERVER}
WILDCARD = stranger("*.apps", "A", THEIRS)
MAIL = stranger("secret", "MX", "10 mx.apps.example.com.")
BELOW = stranger("secret.eu", "A", THEIRS)
BLUE = stranger("_dnsapi-active-prod", "TXT", '"v=1 ledger=0123456789abcdef turn=1 name=blue"')
WRONG_ADVICE = re.compile("take (it|the \\w+) over|adopt|delete (it|that)|same answer|in its way", re.IGNORECASE)


def allow(*patterns: str) -> Document:
    records = [{"name": {"pattern": pattern}, "types": [*VALUES, "CNAME"]} for pattern in patterns]
    return {"allowedRecordSets": [{"namespaces": {"selector": {"matchLabels": {"team": "yes"}}}, "records": records}]}


def ask(namespace: str, name: str, type_: str = "A") -> Document:
    return record_set(namespace, name, type_, VALUES[type_])


def edit_zone(running: Publishing, spec: Document) -> Document:
    stored = running.api.read(ZONES, ZONE)
    return {
        "apiVersion": stored["apiVersion"],
        "kind": "Zone",
        "metadata": ZONE._asdict(),
        "spec": stored["spec"] | spec,
    }


def read_verdicts(planned: Ended) -> dict[tuple[str, str], str]:
    changes = json.loads(planned.out)["changes"]
    return {(change["object"]["namespace"], change["object"]["name"]): change["verdict"] for change in changes}


def list_rows(message: str) -> tuple[list[str], list[str], Ended]:
    """Run the `take-over` that a message names. Return its words, the codes of its new records, and its list."""
    words = shlex.split(re.findall(r"kubectl dns (take-over[^`\n]*)", message)[-1])
    listed = called(*words, "--dry-run")
    return words, re.findall(r"(\w{12})  new ", listed.out), listed


def list_warnings(running: Publishing, name: str) -> list[str]:
    events = (event for event in running.events if event.regarding.kind == "Ingress" and event.type == "Warning")
    return [event.note for event in events if event.regarding.name == name]


@pytest.fixture(autouse=True)
def without_webhook(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(dry_run, "has_webhook", lambda *_: False)


@pytest.mark.parametrize("seed", SEEDS)
def test_a_plan_accepts_exactly_the_records_that_the_engine_publishes(seed: int, publish: Publish) -> None:
    chance = Random(seed)  # noqa: S311 — repeatable, and no secret
    existing, earlier, manifests = [], [], []
    for top in (f"n{number}" for number in range(12)):
        names = [top, f"a.{top}", f"b.{top}", f"x.a.{top}", f"y.a.{top}", f"z.x.a.{top}"]
        chance.shuffle(names)
        if chance.random() < 0.7:
            existing.append(stranger(f"*.{top}", "A", THEIRS))
        if chance.random() < 0.3:
            existing.append(stranger(names.pop(), "A", THEIRS))
        if chance.random() < 0.6:
            type_, prefix = chance.choice((("CNAME", ""), ("MX", "10 ")))
            existing.append(stranger(f"to-{top}", type_, f"{prefix}{chance.choice(names)}.example.com."))
        if chance.random() < 0.4:
            earlier.append(ask(chance.choice(TEAMS), names.pop(), chance.choice(("A", "TXT", "NS"))))
        for name in names[: chance.randint(1, 3)]:
            namespace = chance.choice((TEAM, TEAM, TEAM, OTHER, ZONE.namespace))
            manifests.append(ask(namespace, name, chance.choice(("A", "A", "AAAA", "TXT", "NS"))))
    running = publish(*existing, **allow(".*", r"(.+[.])?a[.]n[01]"))
    if seed % 2:
        running.apply(*yaml.safe_load_all(called("import", "--zone", str(ZONE)).out))
    running.apply(*earlier)

    verdicts = read_verdicts(running.plan(*manifests, options=("-ojson",)))
    # A plan judges all changes together. Without the pause, an NS can be sent before core has seen the names below it.
    assert called("pause", str(ZONE)).status == 0
    running.apply(*manifests)
    assert called("resume", str(ZONE)).status == 0
    running.run(seconds=120)

    records = read_json("records", "-A")["items"]
    states = {(record["owner"]["namespace"], record["owner"]["name"]): record["state"] for record in records}
    assert {key: verdict == "accepted" for key, verdict in verdicts.items()} == {
        key: states[key] == "Live" for key in verdicts
    }
    assert set(verdicts.values()) == {"accepted", "refused"}
    again = read_verdicts(running.plan(*manifests, options=("-ojson",)))
    assert {key for key, verdict in again.items() if verdict == "refused"} == {
        key for key, verdict in verdicts.items() if verdict == "refused"
    }


@pytest.mark.parametrize("host", ["mx.apps", "api.shop.apps"])
def test_all_commands_tell_of_the_wait_and_its_step_works(publish: Publish, host: str) -> None:
    running = publish(WILDCARD, MAIL, **allow(".*"))
    running.start_sources()
    manifest = ingress(TEAM, host, OURS)

    free = called("explain", f"{host}.example.com", "--no-dns", f"--namespace={TEAM}")
    assert "Its A would wait for the Zone's owner" in free.err
    planned = running.plan(manifest)
    assert (planned.status, "Then the Zone's owner can allow it" in planned.out) == (1, True)

    running.put(manifest)
    (warning,) = list_warnings(running, host)
    texts = [warning]
    for tenant in (TEAM, ""):
        running.tenant = tenant
        asked = [running.plan(manifest)]
        for command in (f"wait ingress/{host} --timeout=0", f"explain ingress/{host} --no-dns", "records --problems"):
            asked.append(called(*command.split(), f"--namespace={TEAM}"))
        assert [ended.status for ended in asked] == [1, 1, 1, 0], asked
        texts += [ended.out + ended.err for ended in asked]
        if tenant:
            own_list = called("take-over", "--dry-run", f"--namespace={TEAM}").expect(2)
            assert not re.search(rf"secret|\*\.apps|{THEIRS}", " ".join([*texts, own_list.out, own_list.err]))
    for text in texts:
        assert re.search(
            f"Zone's owner.* allow it.*kubectl dns take-over {host}.example.com --namespace {ZONE.namespace}", text
        ), text
        assert not WRONG_ADVICE.search(text), text

    words, (code,), listed = list_rows(warning)
    assert "1 to allow" in listed.out
    assert not re.search("take over|provider:|differs", listed.out + listed.err)
    confirmed = called(*words, "--confirm", code)
    assert (confirmed.status, confirmed.err) == (0, "Published 1 of 1 new record.\n")
    assert running.answers(host) == {"A": (OURS,)}


@pytest.mark.parametrize("tenant", ["", TEAM])
@pytest.mark.parametrize("step", ["address", "rule"])
def test_the_lasting_steps_end_the_wait_and_a_plan_knows_it(publish: Publish, step: str, tenant: str) -> None:
    running = publish(WILDCARD, **allow(".*"))
    waiting = ask(TEAM, "pr-1.preview.apps")
    running.apply(waiting)
    listed = called("take-over", "--dry-run")
    assert "To allow all names below preview.apps.example.com, give it an address, or spell it out" in listed.out

    change = ask(TEAM, "preview.apps") if step == "address" else edit_zone(running, allow(".*", r".+[.]preview[.]apps"))
    running.tenant = tenant if step == "address" else ""
    assert running.plan(waiting).status == 1
    verdicts = read_verdicts(running.plan(waiting, change, options=("-ojson",)))
    assert verdicts[TEAM, "pr-1.preview.apps-a"] == "accepted"

    running.put(change)
    running.apply(ask(TEAM, "pr-2.preview.apps"))
    assert running.answers("pr-1.preview.apps") == running.answers("pr-2.preview.apps") == {"A": (OURS,)}


def test_create_gives_only_the_step_that_works(publish: Publish) -> None:
    running = publish(WILDCARD, MAIL, **allow(".*"))
    running.writable.append("recordsets")

    created = called("create", "mx.apps.example.com", "A", OURS, "--wait", f"--namespace={TEAM}")

    assert (created.status, "who can allow it" in created.err) == (1, True), created
    assert not WRONG_ADVICE.search(created.err)


def test_the_owner_allows_a_new_record_at_a_prompt(publish: Publish, monkeypatch: pytest.MonkeyPatch) -> None:
    running = publish(BELOW, **allow(".*"))
    running.apply(ask(TEAM, "eu", "NS"))
    questions = []
    monkeypatch.setattr(
        "kubectl_dns.commands.take_over.command.sys", SimpleNamespace(stdin=SimpleNamespace(isatty=lambda: True))
    )
    monkeypatch.setattr("click.confirm", lambda question, **_: questions.append(question) or True)

    ended = called("take-over")

    assert (ended.status, questions, set(running.answers("eu"))) == (0, ["Allow this new record?"], {"NS"})
    assert "it hides secret.eu.example.com A" in ended.out
    assert not re.search("overwritten|take|took", ended.out + ended.err, re.IGNORECASE)


def test_a_plan_claims_no_wait_for_records_that_it_cannot_see(publish: Publish) -> None:
    running = publish(WILDCARD, BELOW, **allow(".*"))
    running.apply(ask(OTHER, "www.shop"))
    manifests = [ask(TEAM, "api.shop.apps"), ask(TEAM, "eu", "NS"), ask(TEAM, "shop", "NS")]

    running.tenant = TEAM
    as_team = running.plan(*manifests)
    assert "Not compared with unmanaged records" in as_team.out
    assert not re.search("refused|waits|secret", as_team.out + as_team.err)

    running.tenant = ""
    running.annotate(LIST_UNMANAGED_ANNOTATION, None)
    verdicts = read_verdicts(running.plan(*manifests, options=("-ojson",)))
    assert [name for (_, name), verdict in verdicts.items() if verdict == "refused"] == ["shop-ns"]


def test_an_offline_plan_sees_a_delegation_above_another_team(tmp_path: Path) -> None:
    files = tmp_path / "new.yaml"
    files.write_text(yaml.safe_dump_all([ask(TEAM, "shop", "NS"), ask(OTHER, "www.shop"), ask(OTHER, "eu", "NS")]))

    planned = called("plan", "--offline", "-f", files, "-ojson")

    assert [key for key, verdict in read_verdicts(planned).items() if verdict == "refused"] == [(TEAM, "shop-ns")]
    assert (planned.status, "Resolvers do not see it" in planned.out) == (1, False)


@pytest.mark.parametrize("is_refused", [False, True])
def test_a_plan_gives_the_owner_a_name_for_which_a_team_only_waits(publish: Publish, is_refused: bool) -> None:
    running = publish(WILDCARD, MAIL, **allow(".*"))
    running.apply(ask(TEAM, "mx.apps"))
    if is_refused:
        running.put(edit_zone(running, allow("www")))
    owners = record_set(ZONE.namespace, "mx.apps", "A", THEIRS)

    assert running.plan(record_set(OTHER, "mx.apps", "A", THEIRS)).status == 1
    planned = running.plan(owners)
    assert (planned.status, f"{TEAM}/mx.apps-a only waits for this name" in planned.out) == (0, True), planned

    running.apply(owners)
    assert running.answers("mx.apps") == {"A": (THEIRS,)}


def test_one_code_allows_both_addresses_of_a_name_and_no_other_name(publish: Publish) -> None:
    running = publish(WILDCARD, MAIL, BELOW, stranger("old", "CNAME", "cdn.example.net."), **allow(".*"))
    running.apply(ask(TEAM, "mx.apps"), ask(TEAM, "mx.apps", "AAAA"), ask(TEAM, "eu", "NS"), ask(TEAM, "old"))

    words, (of_addresses, _), listed = list_rows("kubectl dns take-over")
    assert "mx.apps.example.com  A, AAAA" in listed.out
    confirmed = called(*words, "--confirm", of_addresses)

    assert confirmed.status == 0, confirmed
    assert (set(running.answers("mx.apps")), running.answers("eu")) == ({"A", "AAAA"}, {})


def test_the_code_of_a_whole_list_allows_no_new_record(publish: Publish) -> None:
    running = publish(WILDCARD, stranger("www", "A", THEIRS), **allow(".*"))
    hosts = [f"api.{name}.apps" for name in "abc"]
    running.apply(ask(TEAM, "www"), *(ask(TEAM, host) for host in hosts))

    _, codes, listed = list_rows("kubectl dns take-over")
    assert (len(codes), "1 to take over, 3 to allow" in listed.out) == (3, True)
    running.take_over("kubectl dns take-over")

    assert [running.answers(name) for name in ("www", *hosts)] == [{"A": (OURS,)}, {}, {}, {}]


def test_a_host_that_may_end_a_wildcard_works_and_names_the_lost_host(publish: Publish) -> None:
    running = publish(WILDCARD, **allow(".*", r".+[.]shop[.]apps"))
    running.start_sources()
    deep, ordinary, later = (ingress(TEAM, host, OURS) for host in ("api.shop.apps", "www.apps", "www.shop.apps"))
    lost = "no longer answers for shop.apps.example.com"

    planned = running.plan(deep, ordinary)
    assert (planned.status, planned.out.count(lost)) == (0, 1)
    running.put(deep, ordinary)
    running.put(later)
    running.compare()

    (warning,) = list_warnings(running, "api.shop.apps")
    assert lost in warning
    assert list_warnings(running, "www.apps") == list_warnings(running, "www.shop.apps") == []
    assert called("wait", "ingress/api.shop.apps", "--timeout=0", f"--namespace={TEAM}").status == 0
    explain = ("explain", "ingress/api.shop.apps", "--no-dns", f"--namespace={TEAM}")
    explained = called(*explain)
    assert (explained.status, lost in " ".join(explained.out.split())) == (0, True), explained

    running.put(ingress(TEAM, "shop.apps", OURS))
    assert "no longer answers" not in " ".join(called(*explain).expect(0).out.split())


def test_a_plan_lets_a_delegation_pass_when_it_deletes_what_that_would_hide(tmp_path: Path) -> None:
    old, new = tmp_path / "old.yaml", tmp_path / "new.yaml"
    old.write_text(yaml.safe_dump(ask(OTHER, "www.shop")))
    new.write_text(yaml.safe_dump(ask(TEAM, "shop", "NS")))

    assert called("plan", "--offline", "-f", new, "--old", old).status == 0
    assert called("plan", "--offline", "-f", new, "-f", old, "--old", old).status == 1


def test_wait_goes_on_while_the_name_above_is_about_to_get_its_address(publish: Publish) -> None:
    running = publish(WILDCARD, **allow(".*"))
    called("pause", str(ZONE))
    running.apply(ask(TEAM, "shop.apps"), ask(TEAM, "api.shop.apps"))
    wait = ("wait", "rset/api.shop.apps-a", "--timeout=0", f"--namespace={TEAM}")

    waited = called(*wait)
    assert (waited.status, "after the address of shop.apps.example.com" in waited.out + waited.err) == (4, True), waited

    called("resume", str(ZONE))
    running.run()
    assert called(*wait).status == 0


def test_activate_lists_a_new_record_and_publishes_it_with_its_own_code(publish: Publish) -> None:
    running = publish(BLUE, WILDCARD, MAIL, activePassive={"group": "prod"}, **allow(".*"))
    running.apply(ask(TEAM, "mx.apps"), ask(TEAM, "mx.apps", "AAAA"))

    listed = called("activate", "--dry-run")
    assert "1 to allow" in listed.out, listed
    assert not re.search("take over|differs|obstacle", listed.out + listed.err), listed
    (of_row,) = re.findall(r"(\w{12})  new ", listed.out)
    (of_switch,) = re.findall(r"--confirm (\w{12}\S*)", listed.err)
    activated = called("activate", "--confirm", of_switch, "--confirm", of_row)

    assert (activated.status, set(running.answers("mx.apps"))) == (0, {"A", "AAAA"}), activated


@pytest.mark.parametrize("form", ["hand-made", "imported", "the owner's own"])
def test_a_team_changes_no_answer_of_a_record_however_that_was_made(form: str, publish: Publish) -> None:
    running = publish(WILDCARD, MAIL, **allow(".*"))
    if form != "hand-made":
        imported = list(yaml.safe_load_all(called("import", "--zone", str(ZONE)).out))
        running.apply(*imported)
    if form == "the owner's own":
        running.put(*(one | {"spec": one["spec"] | {"adoption": None}} for one in imported))
    asked = [ask(TEAM, name) for name in ("mx.apps", "api.shop.apps", "blog.apps")]

    verdicts = read_verdicts(running.plan(*asked, options=("-ojson",)))
    running.apply(*asked)

    assert [verdicts[TEAM, one["metadata"]["name"]] == "accepted" for one in asked] == [False, False, True]
    assert [bool(running.answers(one["spec"]["name"])) for one in asked] == [False, False, True]


def test_an_import_ends_no_wait(publish: Publish) -> None:
    running = publish(WILDCARD, MAIL, **allow(".*"))
    running.apply(ask(TEAM, "mx.apps"), ask(TEAM, "api.shop.apps"))
    imported = list(yaml.safe_load_all(called("import", "--zone", str(ZONE)).out))

    planned = running.plan(*imported)
    running.apply(*imported)

    assert "Outside these files" not in planned.err
    assert {record["state"] for record in read_json("records", "-n", TEAM)["items"]} == {"Conflict"}
