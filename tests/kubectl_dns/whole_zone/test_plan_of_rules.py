"""A plan says what changed rules do to the records outside its files. The controllers then do just that."""

import json
import random
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.plan.pipeline_effects import NEEDS_CLUSTER
from kubectl_dns.commands.plan.rule_effects import FREEZES, MAY_CHANGE, NEEDS_RECORD_SETS
from kubectl_dns.objects.ledgers import read_ledgers
from kubectl_dns.shared.plans import dry_run
from kubectl_dns.shared.plans.texts import MOST_ALIKE
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.dns.zoneunit import has_mark
from libdnsapi.api.externaldns.dnsendpoint import DNS_ENDPOINTS
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, pipeline_name, short_hash
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from libdnsapi.api.source_metadata.names import PIPELINE_LABEL
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.connection.rights import LEDGERS, Fault, Right
from tests.kubectl_dns.whole_zone.planned_records import follow_plan, read_records
from tests.kubectl_dns.whole_zone.publishing import PIPELINE, Publishing, ingress
from tests.kubectl_dns.whole_zone.running import NEW, OLD, OVERWRITES, TEAMS, ZONE, record_set, stranger
from tests.sources_controller.world import PREFIX

Publish = Callable[..., Publishing]
ALL_TEAMS = {"selector": {"matchLabels": {"team": "yes"}}}
NAME_LABEL = "kubernetes.io/metadata.name"
TYPES = ("A", "CNAME", "TXT")
TARGET = "lb.example.net"
MAIN = ObjectKey("", "main")


@pytest.fixture(autouse=True)
def _without_webhook(monkeypatch: pytest.MonkeyPatch) -> None:
    """No dry run refuses anything here, so the plan must apply the Zone's rules itself."""
    monkeypatch.setattr(dry_run, "has_webhook", lambda *_: False)


def rule(pattern: str, *types: str, but: tuple[str, ...] = (), labels: dict[str, str] | None = None) -> Document:
    name = {"pattern": pattern} | ({"except": [*but]} if but else {})
    namespaces = {"selector": {"matchLabels": labels}} if labels else ALL_TEAMS
    return {"namespaces": namespaces, "records": [{"name": name, "types": [*(types or TYPES)]}]}


def zone_with(running: Publishing, *rules: Document) -> Document:
    spec = running.api.read(ZONES, ZONE)["spec"] | {"allowedRecordSets": [*rules]}
    return {"apiVersion": ZONES.api_version, "kind": "Zone", "metadata": ZONE._asdict(), "spec": spec}


def namespace(name: str, **labels: str) -> Document:
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": labels}}


def pipeline(**spec: object) -> Document:
    head = {"apiVersion": CLUSTER_DNS_PROVIDERS.api_version, "kind": "ClusterDNSProvider"}
    return head | {"metadata": {"name": MAIN.name}, "spec": spec}


def store(running: Publishing, *documents: Document) -> None:
    """Edit the Zone, the pipeline and namespaces, and wait until all has happened."""
    resources = {"Zone": ZONES, "Namespace": NAMESPACES, "ClusterDNSProvider": CLUSTER_DNS_PROVIDERS}
    edits = []
    for document in documents:
        if resource := resources.get(document["kind"]):
            key = ObjectKey(document["metadata"].get("namespace", ""), document["metadata"]["name"])
            edits.append(running.api.merge_patch(resource, key, document))
    running.run(*edits, seconds=120)


def read_allowed(running: Publishing) -> dict[ObjectKey, tuple[str, str, bool]]:
    """Return the name and type of each RecordSet whose record dnsapi owns, and whether the Zone allows it."""
    owned = {}
    for ledger in read_ledgers(running, ZONE.namespace):
        for row in ledger.rows():
            stored = running.api.read(RECORD_SETS, row.item.key)
            if stored and has_mark(row.entry) and not row.item.is_leaving:
                reasons = {condition["reason"] for condition in stored["status"]["conditions"]}
                owned[row.item.key] = (
                    stored["status"]["fqdn"],
                    stored["spec"]["type"],
                    "NotAllowedByZone" not in reasons,
                )
    return owned


def plan_and_apply(running: Publishing, *documents: Document) -> dict[str, str]:
    """Compare the plan with the provider and the statuses after the apply. Return each line's result by its name."""
    records = read_records(running, running.zone_id)
    before = read_allowed(running)
    ended = running.plan(*documents, options=("-ojson",))
    lines = [change for change in json.loads(ended.out)["changes"] if change["name"]]
    store(running, *documents)
    after = read_allowed(running)

    flipped = {state for key, state in after.items() if key in before and before[key] != state}
    effects = {(line["name"], line["type"], line["ruleEffect"] == "resume") for line in lines if "ruleEffect" in line}
    assert ended.status == 0, ended
    assert read_records(running, running.zone_id) == follow_plan(records, lines), lines
    assert effects == flipped
    return {_identify_line(line): _sum_up_line(line) for line in lines}


def _identify_line(line: Document) -> str:
    return f"{line['object']['namespace']} {line['name'].removesuffix('.example.com')} {line['type']}"


def _sum_up_line(line: Document) -> str:
    if line["verdict"] != "accepted":
        return line["verdict"]
    return line.get("ruleEffect", "none") if line["action"] == "none" else line["action"]


def choose_rules(chance: random.Random) -> list[Document]:
    rules = []
    for _ in range(chance.randint(1, 3)):
        pattern = chance.choice(
            (".*", ".*", "www|api", "shop|blog", "taken|www", r"api\.shop\.apps", "{namespace}|api")
        )
        types = chance.choice((TYPES, TYPES, ("A",), ("CNAME", "TXT")))
        but = chance.choice(((), (), ("www",), ("api", "shop")))
        labels = chance.choice((None, None, {"tier": "one"}, {"tier": "two"}))
        rules.append(rule(pattern, *types, but=but, labels=labels))
    return rules


def choose_object(chance: random.Random) -> Document:
    """Return a RecordSet or Ingress. There are few names, so many are edits, rivals or changes of a type."""
    team = chance.choice(TEAMS)
    address = f"192.0.2.{chance.randint(1, 3)}"
    if chance.random() < 0.4:
        return ingress(team, chance.choice(("shop", "blog", "www")), chance.choice((address, address, TARGET)))
    name = chance.choice(("www", "api", "taken", "api.shop.apps", "team-a"))
    type_ = chance.choice(TYPES)
    return record_set(team, name, type_, TARGET if type_ == "CNAME" else address)


@pytest.mark.parametrize("seed", [2, *(pytest.param(seed, marks=pytest.mark.repetition) for seed in range(3, 40))])
def test_a_plan_of_rules_lists_exactly_what_happens(publish: Publish, seed: int) -> None:
    chance = random.Random(seed)  # noqa: S311 — a repeatable history, no secret
    spec: Document = {"allowedRecordSets": choose_rules(chance)}
    spec |= chance.choice(({}, {"protection": {}}))
    spec |= chance.choice(({}, {}, {"quotas": [{"name": "teams", "namespaces": ALL_TEAMS, "perNamespace": 3}]}))
    running = publish(stranger("*.apps", "A", OLD), stranger("taken", "A", NEW), **spec)
    running.start_sources()
    store(running, namespace("team-a", tier="one"), namespace("team-b", tier="two"))

    for _ in range(5):
        running.put(*(choose_object(chance) for _ in range(4)))
        edits = [zone_with(running, *choose_rules(chance))]
        relabelled = namespace(chance.choice(TEAMS), tier=chance.choice(("one", "two")))
        plan_and_apply(running, *chance.choice((edits, edits, [relabelled], [*edits, relabelled])))


def test_a_new_a_narrower_and_a_wider_rule(publish: Publish) -> None:
    running = publish(allowedRecordSets=[rule("www")])
    running.start_sources()
    running.put(record_set("team-a", "www", "A", OLD), record_set("team-a", "api", "TXT", "x"))
    running.put(ingress("team-b", "shop", OLD), ingress("team-b", "blog", OLD))

    new = plan_and_apply(running, zone_with(running, rule("www"), rule("api|shop")))
    narrower = plan_and_apply(running, zone_with(running, rule("www|api|shop", "A", but=("shop",))))
    running.put(ingress("team-b", "shop", NEW))
    wider = plan_and_apply(running, zone_with(running, rule(".*")))

    assert new == {"team-a api TXT": "create", "team-b shop A": "create"}
    assert narrower == {"team-a api TXT": "freeze", "team-b shop A": "freeze"}
    assert wider == {"team-a api TXT": "resume", "team-b shop A": "change", "team-b blog A": "create"}


def test_the_output_of_init_with_one_more_name_lists_its_host(publish: Publish) -> None:
    def print_manifests(*owners: str) -> list[Document]:
        account = ("--provider=route53", "--aws-account-id=123456789012", f"--zone-id={running.zone_id}")
        place = (f"--namespace={ZONE.namespace}", f"--name={ZONE.name}")
        printed = called(
            "init", "example.com", *account, *place, *(f"--owner={owner}" for owner in owners), "--pipeline"
        )
        *_, zone, made = yaml.safe_load_all(printed.out)
        # No controller of identities runs, so the Zone keeps its class.
        return [zone_with(running, *zone["spec"]["allowedRecordSets"]), pipeline(**made["spec"])]

    running = publish()
    running.start_sources()
    store(running, *(namespace(team, **{NAME_LABEL: team}) for team in TEAMS))
    store(running, *print_manifests("team-a=@,*", "team-b"))
    front = ingress("team-a", "front", OLD) | {"spec": {"rules": [{"host": "*.example.com"}]}}
    running.put(front, ingress("team-b", "promo", OLD))
    manifests = print_manifests("team-a=@,*", "team-b", "team-b=promo")

    ended = running.plan(*manifests, options=("--exit-code",))

    assert f"  + promo.example.com A  300 {OLD}  (Ingress team-b/promo)\n" in ended.out
    assert (ended.status, "predict" in ended.out) == (3, False)
    assert "Outside these files: 1 to create." in ended.err
    assert plan_and_apply(running, *manifests) == {"team-b promo A": "create"}


def test_the_older_of_two_refused_record_sets_gets_the_name(publish: Publish) -> None:
    running = publish(allowedRecordSets=[rule("www")])
    running.start_sources()
    running.put(ingress("team-b", "shop", NEW), ingress("team-a", "shop", OLD))

    assert plan_and_apply(running, zone_with(running, rule(".*"))) == {
        "team-b shop A": "create",
        "team-a shop A": "refused",
    }


def test_the_oldest_get_the_room_in_a_quota(publish: Publish) -> None:
    quotas = [{"name": "teams", "namespaces": ALL_TEAMS, "perNamespace": 1}]
    running = publish(allowedRecordSets=[rule("www|api")], quotas=quotas)
    running.put(*(record_set("team-a", name, "A", OLD) for name in ("m", "z", "a")))

    lines = plan_and_apply(running, zone_with(running, rule(".*")))

    assert lines == {"team-a m A": "create", "team-a z A": "refused", "team-a a A": "refused"}


@pytest.mark.parametrize("first_rule", ["www", "www|api"])
def test_the_oldest_leaves_the_name_to_the_next_if_it_has_no_room(publish: Publish, first_rule: str) -> None:
    quotas = [{"name": "teams", "namespaces": ALL_TEAMS, "perNamespace": 1}]
    running = publish(allowedRecordSets=[rule(first_rule, labels={"tier": "one"})], quotas=quotas)
    store(running, namespace("team-a", tier="one"))
    running.put(*(record_set("team-a", name, "A", OLD) for name in ("www", "api")))
    running.put(record_set("team-b", "api", "A", NEW))

    assert plan_and_apply(running, zone_with(running, rule(".*")))["team-b api A"] == "create"


def test_the_zones_namespace_gets_the_name_of_a_forbidden_team_without_a_record(publish: Publish) -> None:
    running = publish(stranger("www", "A", OLD))
    running.put(record_set("team-a", "www", "A", NEW), record_set(ZONE.namespace, "www", "A", NEW, adoption=OVERWRITES))

    assert plan_and_apply(running, zone_with(running, rule("api"))) == {f"{ZONE.namespace} www A": "adopt"}


@pytest.mark.parametrize("spec", [{}, {"protection": {}}])
def test_an_allowed_replacement_ends_the_old_record(publish: Publish, spec: Document) -> None:
    running = publish(allowedRecordSets=[rule("shop", "A")], **spec)
    running.start_sources()
    running.put(ingress("team-a", "shop", OLD), ingress("team-a", "shop", TARGET))

    lines = plan_and_apply(running, zone_with(running, rule("shop")))

    assert lines == {"team-a shop A": "delete", "team-a shop CNAME": "create"}


def test_a_deleted_record_goes_when_its_refused_replacement_is_forbidden(publish: Publish) -> None:
    running = publish()
    old = record_set("team-a", "www", "A", OLD)
    running.put(old, record_set("team-a", "www", "CNAME", TARGET, adoption=OVERWRITES))
    running.run(running.api.delete(RECORD_SETS, ObjectKey("team-a", old["metadata"]["name"])), seconds=120)

    assert plan_and_apply(running, zone_with(running, rule(".*", "A"))) == {"team-a www A": "delete"}


def test_a_rule_that_spells_out_a_name_ends_its_wait(publish: Publish) -> None:
    running = publish(stranger("*.apps", "A", OLD))
    running.put(record_set("team-a", "api.shop.apps", "A", NEW), record_set("team-a", "api.blog.apps", "A", NEW))

    lines = plan_and_apply(running, zone_with(running, rule(".*"), rule(r".+\.shop\.apps")))

    assert lines == {"team-a api.shop.apps A": "create"}


def test_the_labels_of_a_namespace_count_like_a_rule(publish: Publish) -> None:
    running = publish(allowedRecordSets=[rule("www"), rule("api", labels={"tier": "one"})])
    running.put(record_set("team-a", "www", "A", OLD), record_set("team-a", "api", "A", OLD))

    lines = plan_and_apply(running, namespace("team-a", team="no", tier="one"))

    assert lines == {"team-a www A": "freeze", "team-a api A": "create"}


def test_an_unchanged_object_in_the_files_gets_its_record_too(publish: Publish) -> None:
    running = publish(allowedRecordSets=[rule("www")])
    running.start_sources()
    refused = [record_set("team-a", "api", "A", OLD), ingress("team-b", "shop", OLD)]
    running.put(*refused)

    lines = plan_and_apply(running, zone_with(running, rule(".*")), *refused)

    assert lines == {"team-a api A": "create", "team-b shop A": "create"}


def test_a_zone_and_its_pipeline_change_together(publish: Publish) -> None:
    running = publish(allowedRecordSets=[rule("www|api")])
    running.start_sources()
    running.put(*(ingress("team-a", name, OLD) for name in ("www", "api", "shop")), ingress("team-b", "blog", OLD))
    edited = pipeline(**PIPELINE, defaults={"ttl": 60}, namespaces=["team-a"])
    zone = zone_with(running, rule("www|shop|blog"))

    changes = json.loads(running.plan(zone, edited, options=("-ojson",)).out)["changes"]
    records = read_records(running, running.zone_id)
    running.run(
        running.api.merge_patch(CLUSTER_DNS_PROVIDERS, MAIN, edited), running.api.merge_patch(ZONES, ZONE, zone)
    )
    running.run(seconds=3600)

    lines = {_identify_line(line): _sum_up_line(line) for line in changes if line["name"]}
    assert (lines["team-a www A"], lines["team-a api A"], lines["team-a shop A"]) == ("change", "refused", "create")
    assert read_records(running, running.zone_id) == follow_plan(records, changes)


def test_a_managed_pipeline_hands_its_rules_to_its_zones(publish: Publish) -> None:
    running = publish(allowedRecordSets=[rule("www|api")])
    running.put(*(record_set("team-a", name, "A", OLD) for name in ("www", "api", "shop")))
    label = {"metadata": {"labels": {PIPELINE_LABEL: short_hash(pipeline_name(MAIN))}}}
    running.run(running.api.merge_patch(ZONES, ZONE, label))
    records = {"name": {"pattern": "www|shop"}, "types": [*TYPES]}
    config = {"aws-account-id": "123456789012"}

    ended = running.plan(pipeline(type="aws", config=config, allowedNamespaces=ALL_TEAMS, allowedRecords=records))

    assert f"+ shop.example.com A  300 {OLD}  (team-a/shop-a)" in ended.out
    assert f"api.example.com A  300 {OLD}  (team-a/api-a)\n      {FREEZES}" in ended.out
    assert ended.err == "0 unchanged. Outside these files: 1 to create, 1 to change, 1 to freeze.\n"


def test_a_refused_zone_has_no_effect(publish: Publish) -> None:
    running = publish()
    running.put(record_set("team-a", "www", "A", OLD))

    ended = running.plan(zone_with(running, rule("(")))

    assert (ended.status, ended.err) == (1, "1 refused, 0 unchanged.\n")


def test_unchanged_rules_read_no_record_set(publish: Publish) -> None:
    running = publish()
    running.faults = [Fault("recordsets", 500)]

    ended = running.plan(zone_with(running, rule(".*", "A", "TXT", "CNAME", "NS")), namespace("team-a", team="yes"))

    assert (ended.status, ended.out) == (0, "")


def test_a_plan_says_which_effects_it_cannot_know(publish: Publish, tmp_path: Path) -> None:
    running = publish(allowedRecordSets=[rule("www")])
    running.put(record_set("team-a", "www", "A", OLD))
    old = tmp_path / "old.yaml"
    old.write_text(yaml.safe_dump(zone_with(running, rule("www"))))
    narrower = zone_with(running, rule("api"))
    edit = f"Zone {ZONE} changes its rules."

    offline = running.plan(narrower, options=(f"--old={old}", "--offline"))
    running.rights = [Right(but=["namespaces"])]
    without_labels = running.plan(narrower)
    running.tenant = ZONE.namespace
    as_owner = running.plan(narrower, options=("-omarkdown",))

    assert f"{edit} {NEEDS_CLUSTER}" in offline.out
    assert "is not predicted: team-a." in without_labels.out
    assert f"{edit} {NEEDS_RECORD_SETS}" in as_owner.out
    for ended in (offline, without_labels, as_owner):
        assert (ended.status, "www.example.com" in ended.out) == (0, False)


def test_without_the_ledger_a_refused_edit_is_not_shown_as_published(publish: Publish) -> None:
    running = publish()
    running.put(record_set("team-a", "www", "A", OLD))
    store(running, zone_with(running, rule("api")))
    running.put(record_set("team-a", "www", "A", NEW))
    running.rights = [Right(but=LEDGERS)]

    ended = running.plan(zone_with(running, rule("www")))

    assert MAY_CHANGE in ended.out
    assert ended.err.endswith("Outside these files: 1 to follow edits again.\n")


def test_text_shortens_a_long_list_of_frozen_records(publish: Publish) -> None:
    running = publish()
    number = MOST_ALIKE + 3
    running.apply(*(record_set("team-a", f"r{index}", "A", OLD) for index in range(number)))
    narrower = zone_with(running, rule("www"))

    text = running.plan(narrower)

    assert (text.out.count(FREEZES), "... and 3 more to freeze." in text.out) == (MOST_ALIKE, True)
    assert text.err.endswith(f"Outside these files: {number} to freeze.\n")
    assert f"<summary>Frozen: {number} objects</summary>" in running.plan(narrower, options=("-omarkdown",)).out
    assert len(plan_and_apply(running, narrower)) == number


def endpoint(name: str, host: str, **annotations: str) -> Document:
    metadata = {"namespace": "team-a", "name": name}
    metadata["annotations"] = {f"{PREFIX}{key}": value for key, value in annotations.items()}
    spec = {"endpoints": [{"dnsName": host, "recordType": "A", "targets": [OLD]}]}
    return {"apiVersion": DNS_ENDPOINTS.api_version, "kind": DNS_ENDPOINTS.kind, "metadata": metadata, "spec": spec}


def test_a_plan_names_the_dns_endpoints_of_another_controller(publish: Publish) -> None:
    running = publish()
    running.served.append(DNS_ENDPOINTS)
    foreign = endpoint("foreign", "www.example.com", controller="other")
    running.put(foreign, endpoint("far", "www.example.net", controller="other"), endpoint("plain", "api.example.com"))

    of_pipeline = running.plan(pipeline(**PIPELINE))
    running.start_sources()
    in_files = running.plan(foreign)
    offline = running.plan(foreign, options=("--offline",))
    without_annotation = running.plan(endpoint("foreign", "www.example.com", controller="dns-controller"))

    for ended in (of_pipeline, in_files, offline):
        assert (ended.status, ended.out.count("dnsapi does not publish this DNSEndpoint")) == (0, 1), ended
    assert "+ www.example.com A" in without_annotation.out
    assert "Cannot tell whether the sources read DNSEndpoints" in of_pipeline.out
