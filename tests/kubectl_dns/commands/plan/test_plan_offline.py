"""Without a cluster, a plan finds typos and applies the rules that the files and the built-in Providers have."""

from pathlib import Path

import pytest

from kubectl_dns.commands.init.teams import build_open_rule
from kubectl_dns.shared.plans import replies
from tests.apiserver.manifests import ABSENT, RECORD_SET, ZONE, ZONE_CLASS, Document, changed, record_set
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.plan.manifests import TENANT, namespace, planned, rdata, shared

EXAMPLES = Path(__file__).parents[4] / "examples"
CLOUDFLARE = changed(RECORD_SET, spec__provider__name="cloudflare.dns.appthrust.io")


def test_a_rule_that_lets_every_namespace_delegate_gets_the_webhooks_warning(tmp_path: Path) -> None:
    widened = build_open_rule()
    widened["records"][0]["types"].append("NS")

    ended = planned(tmp_path, [changed(ZONE, spec__allowedRecordSets=[widened])])

    assert ended.status == 0
    assert "lets every namespace delegate" in ended.out


def addresses(*values: str) -> Document:
    return changed(RECORD_SET, spec__a__addresses=list(values))


@pytest.mark.parametrize(
    ("wrong", "said"),
    [
        (changed(RECORD_SET, apiVersion="dns.appthrust.io/v1"), "apiVersion: write dns.appthrust.io/v1alpha1"),
        (changed(RECORD_SET, apiVersion="dns.apthrust.io/v1alpha1"), "apiVersion: write dns.appthrust.io/v1alpha1"),
        (changed(RECORD_SET, apiVersion=ABSENT), "apiVersion: write dns.appthrust.io/v1alpha1"),
        (changed(RECORD_SET, kind="recordset"), "kind: write RecordSet"),
        (changed(RECORD_SET, kind="DNSRecord"), "kind: write RecordSet"),
        (changed(RECORD_SET, spec=ABSENT), "spec: is required"),
        (changed(RECORD_SET, spec__provider=ABSENT), "spec.provider: is required; write the Zone's provider"),
        (changed(RECORD_SET, spec__zoneRef=ABSENT), "`kubectl dns zones` lists the Zones that you may use"),
        (changed(RECORD_SET, ttl=300), "ttl: indent it below spec"),
        (changed(RECORD_SET, metadata__lables={}), "metadata.lables: there is no such field; write labels"),
        (changed(RECORD_SET, metadata__labels={"a": 1}), "metadata.labels.a: must be a text"),
        (changed(RECORD_SET, spec__a={"adresses": []}), "spec.a.addresses: is required; rename adresses to addresses"),
        (changed(RECORD_SET, spec__a__addresses="192.0.2.1"), "; write a: {addresses: [192.0.2.1]}"),
        (changed(RECORD_SET, spec__a=ABSENT, spec__targets=[]), "spec.targets: there is no such field; write a: {"),
        (changed(rdata("SRV"), spec__rdata=ABSENT, spec__srv={}), "spec.srv: there is no such field; write rdata: {"),
        (changed(record_set("CNAME"), spec__cname="a.example"), "; write cname: {target: www.example.net}"),
        (changed(RECORD_SET, spec__tll=300), "spec.tll: there is no such field; write ttl"),
        (rdata("SRV", "1 2 sip.example.net"), "example of SRV: 10 5 5060"),
        (rdata("LOC", "52 22 23.000 N 4 53 32.000 E 2.00m"), "spec.type: LOC is not supported by Provider route53"),
        (changed(RECORD_SET, spec__provider__name="route53"), "write route53.dns.appthrust.io"),
        (changed(RECORD_SET, spec__provider__version="v1"), 'has no version "v1"; served versions: v1alpha1'),
        (changed(CLOUDFLARE, spec__options={"comment": "a\nb"}), "spec.options.comment must be one line"),
        (changed(CLOUDFLARE, spec__options={"proxid": True}), "spec.options.proxid: "),
        (changed(CLOUDFLARE, spec__ttl=30), "spec.ttl must be 60 to 86400"),
        (shared("("), "spec.allowedRecordSets[0].records[0].name.pattern: "),
        (changed(ZONE, spec__adoption={"hostedZoneID": "Z1"}), "spec.adoption.hostedZoneI"),
        (ZONE_CLASS, "spec.parameters.anything: "),
    ],
    ids=lambda part: part if isinstance(part, str) else "",
)
def test_a_typo_is_refused_with_file_field_and_right_form(wrong: Document, said: str, tmp_path: Path) -> None:
    done = planned(tmp_path, [wrong])

    assert done.status == 1
    assert done.out.startswith("  ! ")
    assert done.out.splitlines()[0].endswith(f"in {tmp_path / 'new.yaml'}")
    assert said in done.out


@pytest.mark.parametrize(
    ("new", "old", "said"),
    [
        ([RECORD_SET, RECORD_SET], [], "new.yaml already has RecordSet team-a/www; give each its own name"),
        ([RECORD_SET, changed(RECORD_SET, spec__zoneRef__name="inside")], [], "--name-suffix"),
        ([changed(RECORD_SET, spec__zoneRef__name="inside")], [RECORD_SET], "--name-suffix"),
        ([record_set("TXT", values=["x"])], [RECORD_SET], "spec.type: is immutable (it is A)"),
        ([changed(ZONE, spec__domainName="example.org")], [ZONE], "spec.domainName: is immutable"),
        (
            [changed(RECORD_SET, spec__zoneRef__namespace="team-a")],
            [RECORD_SET],
            "keep this object and write zoneRef: {name: example-com}",
        ),
        ([ZONE, TENANT], [], "RecordSet namespace is not allowed"),
        ([shared("api"), TENANT], [shared("www"), TENANT], "RecordSet name is not allowed"),
        ([shared("api", dns="yes"), TENANT], [], "RecordSet name is not allowed"),
        ([shared("www", dns="yes"), namespace(), TENANT], [], "RecordSet namespace is not allowed"),
        ([shared("www"), changed(TENANT, spec__name="www.example.com")], [], "for www.example.com write www"),
        (
            [ZONE, changed(TENANT, spec__zoneRef__namespace=ABSENT)],
            [],
            "zoneRef: {namespace: team-a, name: example-com}",
        ),
        ([ZONE, changed(RECORD_SET, spec__zoneRef__name="exmaple-com")], [], "name: example-com}"),
        ([ZONE, CLOUDFLARE], [], "spec.provider.name: Zone team-a/example-com uses route53"),
        ([RECORD_SET], [ZONE], "spec.zoneRef: this plan deletes Zone team-a/example-com"),
        ([changed(RECORD_SET, metadata__name="a"), RECORD_SET], [RECORD_SET], "belongs to RecordSet team-a/www."),
    ],
    ids=lambda part: part if isinstance(part, str) else "",
)
def test_other_manifests_can_refuse_one(new: list[Document], old: list[Document], said: str, tmp_path: Path) -> None:
    done = planned(tmp_path, new, old)

    assert (done.status, done.out.count("  ! ")) == (1, 1)
    assert said in done.out


@pytest.mark.parametrize(
    ("new", "old"),
    [
        ([shared("www"), TENANT], [shared("api")]),
        ([shared("www", dns="yes"), TENANT], []),
        ([shared("www", dns="yes"), namespace(dns="yes"), TENANT], []),
        ([ZONE, changed(RECORD_SET, spec__zoneRef__name="example-org")], []),
        ([changed(record_set("CNAME", target="a.example"), metadata__name="new")], [RECORD_SET]),
        ([RECORD_SET], [changed(RECORD_SET, spec__type="a")]),
        ([RECORD_SET, changed(RECORD_SET, apiVersion="dns.gcp.upbound.io/v1beta1")], []),
    ],
)
def test_what_applying_would_accept_is_accepted(new: list[Document], old: list[Document], tmp_path: Path) -> None:
    assert planned(tmp_path, new, old).status == 0


@pytest.mark.parametrize("example", ["azure", "bridge", "cloudflare", "delegation", "google", "quickstart", "rfc2136"])
def test_our_examples_are_accepted(example: str) -> None:
    assert called("plan", "--offline", "-f", EXAMPLES / example).status == 0


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (addresses("192.0.2.1", "192.0.2.2"), addresses("192.0.2.2", "192.0.2.1")),
        (record_set("AAAA", addresses=["2001:db8::1"]), record_set("AAAA", addresses=["2001:DB8:0::1"])),
        (rdata("SRV", "1 2 3 sip.example.net."), rdata("SRV", "1  2 3 SIP.example.net")),
        (rdata("HTTPS", "1 . alpn=h2 port=443"), rdata("HTTPS", '1 . port=443 alpn="h2"')),
        (RECORD_SET, changed(RECORD_SET, spec__txt=None)),
    ],
)
def test_another_spelling_is_no_change(before: Document, after: Document, tmp_path: Path) -> None:
    assert planned(tmp_path, [after], [before]) == Ended(0, "", "1 unchanged.\n")


MANY = record_set("TXT", values=["a", "b", "c"])


@pytest.mark.parametrize(
    ("before", "after", "shown"),
    [
        (MANY, record_set("TXT", values=["d", "c", "b", "a"]), '+"d", 3 values unchanged'),
        (MANY, record_set("TXT", values=["A", "b", "c"]), '-"a", +"A", 2 values unchanged'),
        (MANY, changed(MANY, spec__ttl=60), "TTL 300 -> 60"),
        (RECORD_SET, addresses("192.0.2.2"), "300 192.0.2.1 -> 300 192.0.2.2"),
        (
            changed(CLOUDFLARE, spec__ttl=ABSENT, spec__options={"ttl": "Auto", "proxied": True}),
            changed(CLOUDFLARE, spec__ttl=ABSENT, spec__options={"ttl": "Auto"}),
            "options.proxied true -> unset",
        ),
        (shared("www"), shared("api"), 'allowedRecordSets[0].records[0].name.pattern "www" -> "api"'),
    ],
    ids=lambda part: part if isinstance(part, str) else "",
)
def test_a_change_shows_only_what_differs(before: Document, after: Document, shown: str, tmp_path: Path) -> None:
    assert planned(tmp_path, [after], [before]).out.splitlines()[0].split("  ")[2] == shown


def test_a_deletion_that_keeps_its_record_says_so(tmp_path: Path) -> None:
    kept = changed(RECORD_SET, metadata__annotations={"dns.appthrust.io/deletion-policy": "Retain"})

    assert "Its record stays in DNS" in planned(tmp_path, [], [kept]).out


@pytest.mark.parametrize(
    ("message", "reasons"),
    [
        ('admission webhook "a.b" denied the request: \n- spec.a: one\n- spec.b: two', ["spec.a: one", "spec.b: two"]),
        ('RecordSet.dns "x" is invalid: [spec.a: one, too, spec.b[0]: two]', ["spec.a: one, too", "spec.b[0]: two"]),
        ("recordsets is forbidden", ["recordsets is forbidden"]),
    ],
)
def test_each_problem_in_a_refusal_of_the_server_gets_a_line(message: str, reasons: list[str]) -> None:
    assert replies.reasons(message) == reasons


@pytest.mark.parametrize(
    ("name", "said", "needs_rule"),
    [
        ("www.example.com", "for www.example.com write www. The name cannot", False),
        ("www.example.com.", "must not end with a dot, and is relative to the Zone: write www\n", False),
        ("api.example.com", "for api.example.com write api. The name cannot", True),
    ],
)
def test_a_full_name_is_answered_with_the_relative_one(tmp_path: Path, name: str, said: str, needs_rule: bool) -> None:
    done = planned(tmp_path, [shared("www"), changed(TENANT, spec__name=name)])

    assert (done.status, said in done.out, "can add a rule" in done.out) == (1, True, needs_rule)


@pytest.mark.parametrize(
    ("group", "name", "shown"),
    [("a", "new", "alias to addresses/old -> alias to addresses/new  ("), ("b", "old", "options.alias.resourceID")],
)
def test_a_change_of_an_azure_alias_shows_the_whole_id_only_if_needed(
    group: str, name: str, shown: str, tmp_path: Path
) -> None:
    before, after = (
        changed(
            RECORD_SET,
            spec__provider__name="azure.dns.appthrust.io",
            spec__ttl=ABSENT,
            spec__a=ABSENT,
            spec__options={
                "alias": {"resourceID": "/subscriptions/s/resourceGroups/{}/providers/p/addresses/{}".format(*each)}
            },
        )
        for each in (("a", "old"), (group, name))
    )
    assert shown in planned(tmp_path, [after], [before]).out


def test_a_changed_list_of_rules_shows_only_what_differs_in_words(tmp_path: Path) -> None:
    before = shared("www")
    [rule] = before["spec"]["allowedRecordSets"]
    more_names = rule | {"records": [*rule["records"], {"name": {"pattern": "api"}, "types": ["A", "TXT"]}]}
    with_rule = changed(before, spec__allowedRecordSets=[build_open_rule(), rule])

    def show(old: Document, new: Document) -> str:
        return " ".join(planned(tmp_path, [new], [old]).out.split())

    words = "all namespaces may use any host name, but no apex, wildcard or underscore (A,AAAA,CNAME)"
    assert f"allowedRecordSets[0] unset -> {words}" in show(before, with_rule)
    assert f"allowedRecordSets[0] {words} -> unset" in show(with_rule, before)
    assert "www" not in show(before, with_rule)
    assert "records[1] unset -> api (A,TXT)" in show(before, changed(before, spec__allowedRecordSets=[more_names]))


def test_a_plan_shows_a_new_exception_and_refuses_its_name(tmp_path: Path) -> None:
    def except_names(*exceptions: str) -> Document:
        zone = shared(".*")
        zone["spec"]["allowedRecordSets"][0]["records"][0]["name"]["except"] = [*exceptions]
        return zone

    before, after = except_names("mail"), except_names("mail", TENANT["spec"]["name"])
    shown = " ".join(planned(tmp_path, [after, TENANT], [before]).out.split())

    assert f'name.except[1] unset -> "{TENANT["spec"]["name"]}"' in shown
    assert "mail" not in shown
    assert "has an exception for it" in shown
