"""`kubectl dns check --rollback-to` names each object that the release would harm, and no other."""

import json

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.check.rollback.hazards import OF_RELEASE, Hazard
from libdnsapi.api import names
from libdnsapi.api._acme import KEEP_WILDCARDS_ANNOTATION, WILDCARD_COPY_LABEL
from libdnsapi.api.externaldns import names as sources
from libdnsapi.api.externaldns._kept_addresses import KEPT_WITHOUT_ADDRESS_ANNOTATION
from libdnsapi.api.externaldns._labels import hashed
from tests.apiserver.manifests import ITEM, PROVIDER_OBJECT, ZONE_CLASS, ZONE_UNIT, ZONE_UNIT_SLICE, changed
from tests.core_controller.zoneunit.objects import allow
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.rights import Fault
from tests.kubectl_dns.dnssec_zones import DS, RIGHT, fixed
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim, zone

TIME = "2026-01-01T00:00:00Z"
CHILD = zone("child", "www.example.com")
MIGRATING = changed(CHILD, metadata__annotations={"dns.appthrust.io/allow-marker-adoption": '{"txtOwnerId":"old"}'})
ALIAS_TYPES = changed(PROVIDER_OBJECT, spec__versions__0__recordSet__aliasTypes=["TXT"])


class ReadOnly(MemoryCluster):
    """Allows not even a dry run, and refuses the paths in `errors`."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document, **errors: int) -> None:
        faults = [Fault(word, status) for word, status in errors.items()]
        super().__init__(monkeypatch, *objects, faults=faults, writable=(), admit=lambda _: pytest.fail("a dry run"))


def check(*more: str) -> Ended:
    return called("check", "--rollback-to=0.3.0", "--no-dns", "--namespace=dns", *more)


def pipeline(namespace: str = "", **spec: object) -> Document:
    metadata = {"name": "main"} | ({"namespace": namespace} if namespace else {})
    return {"kind": "DNSProvider" if namespace else "ClusterDNSProvider", "metadata": metadata, "spec": spec}


def item(**fields: object) -> list[Document]:
    return [changed(ZONE_UNIT, spec__recordSets=[]), changed(ZONE_UNIT_SLICE, spec__recordSets=[ITEM | fields])]


def alias(target: str = "lb.example.net.", type_: str = "A", **options: object) -> Document:
    options["alias"] = {"dnsName": target, "evaluateTargetHealth": False}
    return claim("www", spec__type=type_, spec__options=options)


def annotated(key: str, value: str) -> Document:
    return claim("www", metadata__annotations={key: value})


def in_both(child: Document, more: Document | None = None) -> list[Document]:
    made = {sources.PIPELINE_ANNOTATION: "main", sources.HOSTNAME_ANNOTATION: "www.example.com", **(more or {})}
    return [PUBLIC, child, *(claim(name, name, metadata__annotations=made) for name in ("public", "child"))]


SINCE_FOURTH: list[tuple[str, list[Document]]] = [
    ("fail default-targets", [pipeline(defaults={"targets": ["tunnel.example.com"]})]),
    ("fail kept-address", [claim("www", metadata__annotations={KEPT_WITHOUT_ADDRESS_ANNOTATION: "true"})]),
    ("fail wildcard-copy", [claim("www", metadata__labels={WILDCARD_COPY_LABEL: "true"})]),
    ("fail following-ds", [DS, changed(fixed(RIGHT), metadata__name="fixed")]),
    ("fail signing-key", [changed(ZONE_CLASS, spec__parameters={"dnssec": {"kmsKeyARN": "arn"}})]),
    ("warn dnssec", [changed(PUBLIC, spec__dnssec={}), ZONE_CLASS]),
    ("warn wildcard-answers", [changed(PUBLIC, metadata__annotations={KEEP_WILDCARDS_ANNOTATION: "true"})]),
]
SECOND_LEVEL = ("fail level", [pipeline(compatibility={"level": 2})])
FOLLOWER = changed(zone("second"), spec__follows={"name": "public"}, metadata__labels={"role": "standby"})
ALIAS_COPIES = ("warn alias-copies", [changed(FOLLOWER, spec__follows__aliases="CNAME")])
MANY_RULES = ("fail many-rules", [changed(PUBLIC, spec__allowedRecordSets=[allow()] * 101)])
PLACEHOLDER = (
    "fail placeholder",
    [
        changed(PUBLIC, spec__allowedRecordSets=[allow(r"(.+\.)?{label:team}|www\.shop")] * 100),
        {"kind": "Namespace", "metadata": {"name": "team-a", "labels": {"dns": "yes", "team": "shop"}}},
        claim("dependent", spec__name="shop"),
        claim("also-plain", spec__name="www.shop"),
        claim("refused", spec__name="blog"),
        claim("elsewhere", "other", spec__name="shop"),
    ],
)
QUOTAS = ("warn quotas", [changed(PUBLIC, spec__quotas=[{"name": "teams", "total": 1}])])
REFUSED = claim(
    "late", status__conditions=[{"type": "Accepted", "status": "False", "reason": "QuotaExceeded", "message": "Full."}]
)
WAITS_FOR_QUOTA = ("fail waits-for-quota", [REFUSED, claim("early")])
RETIRED_KEYS = ("warn retired-keys", [changed(zone("signed"), spec__dnssec={"retiredKeys": [21167]})])
IN_PIPELINE = "fail follower-in-pipeline, warn follower"
SINCE_FOURTH += [
    ("warn follower", [FOLLOWER, pipeline(zones={"selector": {"matchLabels": {"role": "main"}}})]),
    ("warn follower", [FOLLOWER, pipeline(type="cloudflare", zones={"selector": {}})]),
    ("warn follower", [FOLLOWER, pipeline("dns", zones={"refs": [{"name": "second"}]})]),
    (IN_PIPELINE, [FOLLOWER, pipeline(zones={"selector": {}})]),
    (IN_PIPELINE, [FOLLOWER, pipeline("dns", zones={"refs": [{"name": "second"}, {"name": "public"}]})]),
    ("fail together, warn follower", [changed(FOLLOWER, spec__follows__serve="Together")]),
    ("fail together", [changed(PUBLIC, status__following={"state": "Leaving"})]),
]
CASES: list[tuple[str, list[Document]]] = [
    *SINCE_FOURTH,
    ("fail certificates", [claim("www", metadata__labels={names.ACME_CHALLENGE_LABEL: "true"})]),
    ("fail restore", [changed(ZONE_UNIT, metadata__annotations={names.RESTORE_ANNOTATION: "review"})]),
    ("fail restore", item(orphaned=True)),
    ("fail restore", item(restored={"confirmed": False})),
    ("fail unproven-record", item(restored={"confirmed": True})),
    ("fail unproven-record", item(returned=True)),
    ("fail replaced-records", [changed(ZONE_UNIT, status__provider__state__replacedRecords=[{"name": "www"}])]),
    ("fail waiting-deletion", item(deletionDueAt=TIME)),
    ("fail held-deletions", [changed(ZONE_UNIT, status__zone__heldDeletions={"count": 9})]),
    ("fail deletion", [claim("www", metadata__deletionTimestamp=TIME), *item(deletionRequested=True)]),
    ("fail deletion", [changed(PUBLIC, metadata__deletionTimestamp=TIME)]),
    ("fail deletion", item(deletionRevokedAt=TIME)),
    ("fail parent-zone", in_both(CHILD)),
    ("", in_both(changed(CHILD, status__visibility="Private"))),
    ("", in_both(CHILD, {sources.POLICY_ANNOTATION: "upsert-only"})),
    ("fail alias", [alias(type_="TXT")]),
    ("fail alias", [alias("_a.example.net.")]),
    ("fail alias", [alias(failover="Primary")]),
    ("fail keep-ttl", [claim("www", spec__adoption={"keepTTL": False})]),
    ("fail compatibility", [pipeline(compatibility={"level": 1})]),
    ("fail gateways", [pipeline(gateways={"refs": [{"name": "edge"}]})]),
    ("fail gateways", [pipeline("app", gateways={"namespaces": ["edge"]})]),
    ("fail gateways", [pipeline(gateways={"classNames": ["edge"], "matchAll": True})]),
    ("fail zone-id-filter", [pipeline(zoneIDFilter=["z" * 64])]),
    ("fail inherited", [annotated(sources.FIRST_OWNER_ANNOTATION, "former")]),
    ("fail inherited", [changed(PUBLIC, metadata__annotations={sources.FORMER_PIPELINES_ANNOTATION: "former"})]),
    ("warn protection", [changed(PUBLIC, spec__protection={}), pipeline(protection={})]),
    ("warn immediate", [annotated(names.DELETION_POLICY_ANNOTATION, "Immediate")]),
    ("warn move", [annotated(names.MOVE_TO_ANNOTATION, "team-b")]),
    ("warn kept-record", item(kept=True)),
    ("warn policy", [pipeline(policy="upsert-only")]),
    ("warn handover", [pipeline(namespaceHandover=True)]),
    ("warn alias-types", [ALIAS_TYPES]),
    ("", [changed(ALIAS_TYPES, metadata__name=names.ROUTE53_GROUP), PUBLIC, alias(), *item()]),
    ("", [pipeline("app", gateways={"refs": [{"name": "edge"}]}, zoneIDFilter=["z" * 63], policy="sync")]),
]


@pytest.mark.parametrize(("expected", "objects"), CASES, ids=[expected for expected, _ in CASES])
def test_a_hazard_is_reported_once(monkeypatch: pytest.MonkeyPatch, expected: str, objects: list[Document]) -> None:
    ReadOnly(monkeypatch, *objects)

    ended = check("--output=json")

    *found, _ = json.loads(ended.out)["findings"]
    assert ", ".join(f"{one['result']} {one['id']}" for one in found) == expected
    assert ended.status == expected.startswith("fail")
    assert check("--strict").status == bool(expected)


@pytest.mark.parametrize("case", [SECOND_LEVEL, *CASES])
def test_a_rollback_to_0_4_0_has_only_the_newer_hazards(monkeypatch: pytest.MonkeyPatch, case: tuple) -> None:
    ReadOnly(monkeypatch, *case[1])

    *found, _ = json.loads(check("--rollback-to=0.4.0", "--output=json").out)["findings"]

    expected = case[0].split(", ") if case in (SECOND_LEVEL, *SINCE_FOURTH) else []
    assert [f"{one['result']} {one['id']}" for one in found] == expected


def test_no_older_hazard_blocks_a_rollback_to_0_5_0(monkeypatch: pytest.MonkeyPatch) -> None:
    for _, objects in (SECOND_LEVEL, *SINCE_FOURTH):
        ReadOnly(monkeypatch, *objects)

        ended = check("--rollback-to=0.5.0", "--strict")

        assert (ended.status, "blocks a rollback to 0.5.0" in ended.out) == (0, True)


def test_copied_aliases_and_retired_keys_get_a_warning_before_a_rollback_to_0_5_0(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    ReadOnly(monkeypatch, *ALIAS_COPIES[1], *RETIRED_KEYS[1])

    said = check("--rollback-to=0.5.0").out
    assert Hazard.ALIAS_COPIES.value in said
    assert Hazard.RETIRED_KEYS.value in said


@pytest.mark.parametrize("release", ["0.3.0", "0.4.0", "0.5.0"])
@pytest.mark.parametrize(
    ("case", "title"),
    [
        (MANY_RULES, "dns/public"),
        (PLACEHOLDER, "team-a/dependent"),
        (WAITS_FOR_QUOTA, "team-a/late"),
        (QUOTAS, "dns/public"),
    ],
)
def test_rules_for_many_teams_concern_each_rollback(
    monkeypatch: pytest.MonkeyPatch, release: str, case: tuple, title: str
) -> None:
    ReadOnly(monkeypatch, *case[1])

    ended = check(f"--rollback-to={release}", "--output=json")

    found, _ = json.loads(ended.out)["findings"]
    assert (ended.status, f"{found['result']} {found['id']}") == (case[0].startswith("fail"), case[0])
    assert title in ended.out


GROUPED = changed(PUBLIC, spec__activePassive={"group": "prod"})
OF_ROLES = [
    ("fail passive, warn roles", GROUPED),
    ("fail passive, warn roles", changed(GROUPED, status__activePassive={"role": "Passive"})),
    ("warn roles", changed(GROUPED, status__activePassive={"role": "Active"})),
    ("warn roles", changed(GROUPED, metadata__annotations={names.PAUSED_ANNOTATION: "true"})),
]


@pytest.mark.parametrize("release", ["0.3.0", "0.4.0", "0.5.0"])
@pytest.mark.parametrize(("said", "stored"), OF_ROLES)
def test_a_zone_must_be_active_or_paused(
    monkeypatch: pytest.MonkeyPatch, release: str, said: str, stored: Document
) -> None:
    ReadOnly(monkeypatch, stored)

    *found, _ = json.loads(check(f"--rollback-to={release}", "--output=json").out)["findings"]

    assert ", ".join(f"{finding['result']} {finding['id']}" for finding in found) == said


@pytest.mark.parametrize("release", OF_RELEASE)
@pytest.mark.parametrize("activation", ["Automatic", "Manual"])
def test_each_release_ignores_automatic_activation(
    monkeypatch: pytest.MonkeyPatch, release: str, activation: str
) -> None:
    ReadOnly(monkeypatch, changed(GROUPED, spec__activePassive__activation=activation))

    *found, _ = json.loads(check(f"--rollback-to={release}", "--output=json").out)["findings"]

    results = [finding["result"] for finding in found if "activePassive.activation" in finding["message"]]
    assert results == (["warn"] if activation == "Automatic" else [])


def read_findings(release: str) -> list[str]:
    *found, _ = json.loads(check(f"--rollback-to={release}", "--output=json").out)["findings"]
    return [f"{finding['result']} {finding['id']}" for finding in found]


@pytest.mark.parametrize("release", ["0.6.0", "0.7.0"])
def test_no_hazard_of_0_5_0_or_older_concerns_a_later_release(monkeypatch: pytest.MonkeyPatch, release: str) -> None:
    cases = (MANY_RULES, PLACEHOLDER, QUOTAS, WAITS_FOR_QUOTA, ALIAS_COPIES, RETIRED_KEYS, SECOND_LEVEL, *SINCE_FOURTH)
    for _, objects in (*cases, ("fail passive", [GROUPED])):
        ReadOnly(monkeypatch, *objects)

        assert read_findings(release) == []


@pytest.mark.parametrize("namespace", ["", "app"])
@pytest.mark.parametrize(
    ("release", "expected", "advice"),
    [
        ("0.6.0", ["fail level-3"], "Set spec.compatibility.level to 2."),
        ("0.5.0", ["fail level-3"], "Set spec.compatibility.level to 2."),
        ("0.4.0", ["fail level"], "Set it to 1."),
        ("0.3.0", ["fail level", "fail compatibility"], "Delete the pipeline"),
    ],
)
def test_a_pipeline_of_level_3_gets_the_level_that_the_release_can_read(
    monkeypatch: pytest.MonkeyPatch, namespace: str, release: str, expected: list[str], advice: str
) -> None:
    ReadOnly(monkeypatch, pipeline(namespace, compatibility={"level": 3}))

    assert read_findings(release) == expected
    assert advice in check(f"--rollback-to={release}", "--output=json").out


def generated(name: str, type_: str) -> Document:
    """Return a RecordSet that the pipeline `main` has made at the apex."""
    labels = {sources.MANAGED_BY_LABEL: sources.MANAGED_BY, sources.PIPELINE_LABEL: hashed("ClusterDNSProvider/main")}
    noted = {sources.PIPELINE_ANNOTATION: "ClusterDNSProvider/main"}
    return claim(name, spec__name="@", spec__type=type_, metadata__labels=labels, metadata__annotations=noted)


CNAME = generated("site", "CNAME")
MX = generated("mail", "MX")
MX_ANNOTATIONS = MX["metadata"]["annotations"]


@pytest.mark.parametrize("release", ["0.3.0", "0.4.0", "0.5.0", "0.6.0"])
def test_a_generated_record_beside_a_cname_blocks_each_rollback(monkeypatch: pytest.MonkeyPatch, release: str) -> None:
    ReadOnly(monkeypatch, pipeline(), CNAME, MX)

    assert read_findings(release) == ["fail beside-cname"]
    assert "RecordSet team-a/mail: " in check(f"--rollback-to={release}").out


def test_level_3_and_its_records_block_no_rollback_to_0_7_0(monkeypatch: pytest.MonkeyPatch) -> None:
    ReadOnly(monkeypatch, pipeline(compatibility={"level": 3}), CNAME, MX)

    assert read_findings("0.7.0") == []


@pytest.mark.parametrize("release", ["0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0"])
def test_no_earlier_release_knows_the_permission_for_markers(monkeypatch: pytest.MonkeyPatch, release: str) -> None:
    ReadOnly(monkeypatch, MIGRATING)

    assert read_findings(release) == ["warn marker-adoption"]


HARMLESS_BESIDE_A_CNAME = {
    "its label is removed": changed(MX, metadata__labels={}),
    "another name": changed(MX, spec__name="shop"),
    "another namespace": changed(MX, metadata__namespace="team-b"),
    "another Zone": changed(MX, spec__zoneRef__name="other"),
    "another pipeline": changed(MX, metadata__annotations={sources.PIPELINE_ANNOTATION: "ClusterDNSProvider/mail"}),
    "never deleted": changed(MX, metadata__annotations=MX_ANNOTATIONS | {sources.POLICY_ANNOTATION: "upsert-only"}),
    "the address that the CNAME replaces": generated("address", "A"),
}


@pytest.mark.parametrize("case", HARMLESS_BESIDE_A_CNAME)
def test_a_record_that_older_sources_leave_alone_blocks_no_rollback(monkeypatch: pytest.MonkeyPatch, case: str) -> None:
    ReadOnly(monkeypatch, pipeline(), CNAME, HARMLESS_BESIDE_A_CNAME[case])

    assert read_findings("0.6.0") == []


def test_the_records_of_a_deleted_pipeline_may_stay_beside_a_cname(monkeypatch: pytest.MonkeyPatch) -> None:
    ReadOnly(monkeypatch, CNAME, MX)

    assert read_findings("0.6.0") == []


def test_each_hazard_has_a_case() -> None:
    cases = (MANY_RULES, PLACEHOLDER, QUOTAS, WAITS_FOR_QUOTA, ALIAS_COPIES, RETIRED_KEYS, SECOND_LEVEL, *CASES)
    named = (said.split()[1].rstrip(",") for said, _ in (*cases, *OF_ROLES) if said)
    with_own_tests = {Hazard.MARKER_ADOPTION, Hazard.ACTIVATION, Hazard.LEVEL_3, Hazard.BESIDE_CNAME}
    assert {Hazard[name.upper().replace("-", "_")] for name in named} | with_own_tests == set(Hazard)


def test_the_record_set_in_the_parent_is_named_with_advice(monkeypatch: pytest.MonkeyPatch) -> None:
    ReadOnly(monkeypatch, *in_both(CHILD))

    assert f"RecordSet team-a/public: {Hazard.PARENT_ZONE.value}" in check().out


@pytest.mark.parametrize(("namespace", "name"), [("", "ClusterDNSProvider/main"), ("app", "DNSProvider/app/main")])
def test_deleting_a_pipeline_resolves_the_failures_of_its_objects(
    monkeypatch: pytest.MonkeyPatch, namespace: str, name: str
) -> None:
    child = changed(CHILD, metadata__annotations={sources.FORMER_PIPELINES_ANNOTATION: "former"})
    inherited = in_both(child, {sources.FIRST_OWNER_ANNOTATION: "former"})
    made = [changed(one, metadata__labels={sources.PIPELINE_LABEL: hashed(name)}) for one in inherited]

    ReadOnly(monkeypatch, *made, pipeline(namespace))
    *found, _ = json.loads(check("--output=json").out)["findings"]
    assert [one["id"] for one in found] == ["parent-zone", *["inherited"] * 3]

    ReadOnly(monkeypatch, *made, pipeline("another"))
    assert check().status == 0


def test_a_solver_is_found_while_it_is_down(monkeypatch: pytest.MonkeyPatch) -> None:
    ReadOnly(monkeypatch, acme=503)

    assert "APIService v1alpha1.acme.dns.appthrust.io: " in check().out


def test_a_partial_read_gives_no_answer(monkeypatch: pytest.MonkeyPatch) -> None:
    ReadOnly(monkeypatch, zoneunitslices=403)

    assert (check().status, check().out) == (2, "")


def test_two_kinds_of_check_are_refused() -> None:
    assert "cannot be used together" in check("--pre").err
