"""What `kubectl dns init` prints and refuses. e2e/suite/test_init.py applies its output."""

import json
import re

import pytest
import yaml

from e2e.pages import section
from kubectl_dns.readers.found import Provider
from kubectl_dns.readers.target import ImportTarget, given_owner
from kubectl_dns.shared.accounts.providers.route53 import actions_without
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.meta import ObjectKey, is_object_name
from libdnsapi.api.provider_table import BUILT_IN
from tests.kubectl_dns.commands.init.options import (
    ALL,
    AWS,
    AZURE,
    AZURE_ZONE,
    BRIDGE,
    CLOUDFLARE,
    GOOGLE,
    GROUP,
    SERVER,
    init,
    printed,
)
from tools.generated import ROOT

LONGEST = ".".join(["a" * 63] * 3 + ["b" * 61])


def page(provider: str) -> str:
    return (ROOT / "docs" / "providers" / f"{provider}.md").read_text()


def test_every_provider_gets_a_protected_zone_and_a_pipeline_after_the_objects_that_they_need() -> None:
    for row, found in zip(BUILT_IN, map(printed, ALL), strict=True):
        kinds = [manifest["kind"] for manifest in found.values()]
        assert kinds == ["Namespace", row.identity_kind, "ZoneClass", "Zone", "ClusterDNSProvider"]
        assert found["Zone"]["spec"]["protection"] == {}
        assert found["Zone"]["metadata"]["annotations"] == {
            "dns.appthrust.io/list-unmanaged": "true",
        }
        assert "allowedRecordSets" not in found["Zone"]["spec"]


@pytest.mark.parametrize("provider", ALL)
def test_no_pipeline_leaves_out_only_the_pipeline(provider: str) -> None:
    expected = printed(provider)
    del expected["ClusterDNSProvider"]

    assert printed(f"{provider} --no-pipeline") == expected


@pytest.mark.parametrize(("options", "default"), [(AWS, "--pipeline"), (f"{AWS} --follows main", "--no-pipeline")])
def test_to_name_the_default_changes_nothing(options: str, default: str) -> None:
    named, plain = init(f"{options} {default}"), init(options)

    assert (named.status, named.out, named.err) == (0, plain.out, plain.err)


@pytest.mark.parametrize(
    ("options", "zone_id", "adoption"),
    [
        (AWS, "/hostedzone/Z12", {"hostedZoneId": "Z12"}),
        (CLOUDFLARE, "1" * 32, {"zoneID": "1" * 32}),
        (GOOGLE, "no", {"managedZone": "no"}),
        (GOOGLE, "123", {"managedZoneID": "123"}),
        (AZURE, AZURE_ZONE.upper(), {"resourceID": AZURE_ZONE}),
    ],
)
def test_the_class_of_an_existing_zone_creates_and_deletes_no_zone(
    options: str, zone_id: str, adoption: object
) -> None:
    found = printed(f"{options} --zone-id {zone_id}")
    parameters = found["ZoneClass"]["spec"]["parameters"]

    assert found["Zone"]["spec"]["adoption"] == adoption
    assert (parameters["zoneCreationPolicy"], parameters["zoneDeletionPolicy"]) == ("Deny", "Retain")


@pytest.mark.parametrize(
    ("typed", "domain"),
    [
        ("Example.COM.", "example.com"),
        ("Straße.example", "xn--strae-oqa.example"),
        ("0/26.2.0.192.in-addr.arpa", "0/26.2.0.192.in-addr.arpa"),
        ("no", "no"),
        (LONGEST, LONGEST),
    ],
)
def test_any_domain_gives_valid_names(typed: str, domain: str) -> None:
    found = printed(f"{SERVER}", typed)

    assert found["Zone"]["spec"]["domainName"] == domain
    assert all(is_object_name(one["metadata"]["name"]) for one in found.values())


def test_texts_that_kubectl_would_read_as_numbers_or_booleans_are_quoted() -> None:
    assert {"'012345678989'", "'n'", "'1e3'"} <= {*init(f"{AWS} -n n --name 1e3").out.split()}


def test_different_domains_share_no_object_but_the_namespace() -> None:
    domains = ("a-b.example", "a.b.example", LONGEST, LONGEST[:-1], "0/26.2.in-addr.arpa", "0-26.2.in-addr.arpa")
    found = [printed(f"{AWS}", one) for one in domains]

    for kind in ("Identity", "ZoneClass", "Zone", "ClusterDNSProvider"):
        assert len({one[kind]["metadata"]["name"] for one in found}) == len(domains)


@pytest.mark.parametrize(
    ("options", "change", "is_same"),
    [
        (AWS, "--aws-account-id 999999999999", False),
        (CLOUDFLARE, "--secret other", False),
        (SERVER, "--rfc2136-tsig-keyname other-view", False),
        (GOOGLE, "--google-project another", False),
        (AZURE, "--azure-resource-group other", False),
        (BRIDGE, "--webhook-instance other", False),
        (AWS, "--secret keys --zone-id Z1 --owner team-a --no-pipeline", True),
        (SERVER, "--rfc2136-port 53", True),
    ],
)
def test_only_another_account_gets_another_identity_and_class(options: str, change: str, is_same: bool) -> None:
    first, second = printed(options), printed(f"{options} {change}")

    assert {first[kind]["metadata"] == second[kind]["metadata"] for kind in ("Identity", "ZoneClass")} == {is_same}


def test_a_team_gets_mail_but_no_delegation_and_the_pipeline_publishes_all_that_it_may_ask_for() -> None:
    options = f"{AWS} --owner team-a"
    found = printed(options)

    types, pipeline = found["Zone"]["spec"]["allowedRecordSets"][0]["records"][0]["types"], found["ClusterDNSProvider"]
    assert {"MX", "SRV", "CAA", "NS", "DS"}.intersection(types) == {"MX", "SRV", "CAA"}
    assert {one for one in types if RecordType(one).has_rdata} <= set(pipeline["spec"]["rdataTypes"])
    assert "crd" in pipeline["spec"]["sources"]
    assert "sources.dnsEndpoints.enabled=true" in init(options).err


def test_the_name_of_a_class_never_changes_because_existing_zones_refer_to_it() -> None:
    assert printed(AWS)["Zone"]["spec"]["zoneClassRef"] == {"name": "example.com-ebee6c"}


@pytest.mark.parametrize("option", ["-n dns-system", "-n default", "--no-create-namespace"])
def test_a_namespace_that_others_manage_is_not_printed(option: str) -> None:
    assert "Namespace" not in printed(f"{AWS} {option}")


@pytest.mark.parametrize(
    ("options", "subjects"),
    [
        ("--provider aws -n A --name B --owner C", "--namespace --name --owner --provider"),
        ("--provider route53 --google-project x --zone-id ''", "--google-project --zone-id --aws-account-id"),
        ("--provider azure", "--azure-subscription-id --azure-resource-group --azure-tenant-id --azure-client-id"),
        (
            "--provider rfc2136 --zone-id x --rfc2136-port 0",
            "--private --zone-id --rfc2136-host --rfc2136-port --rfc2136-tsig-keyname",
        ),
        ("--provider bridge --secret x", "--secret --webhook-instance --witness"),
        ("--provider bridge --webhook-instance home --witness example.net=a/TXT", "--witness"),
        (f"{BRIDGE} --witness nonsense", "--witness"),
        (
            f"{AWS} --aws-assume-role arn:aws-cn:iam::999999999999:role/a --aws-region eu-west-1",
            "--aws-account-id --aws-region",
        ),
        (f"{AWS} --aws-assume-role-external-id ab --aws-region ''", "--aws-assume-role-external-id --aws-region"),
        (f"{AWS} --owner a=www.example.com --owner 'b=(x|y)' --owner c=", "--owner --owner --owner"),
        (f"{AWS} --all-namespaces --subdomains apps", "--all-namespaces"),
        (f"{AWS} --cloudflare-proxied", "--cloudflare-proxied"),
        (f"{CLOUDFLARE} --cloudflare-proxied --no-pipeline", "--cloudflare-proxied"),
        (f"{CLOUDFLARE} --cloudflare-proxied --follows main", "--cloudflare-proxied"),
        (f"{GROUP} --azure-use-managed-identity --secret x", "--azure-use-managed-identity"),
        (f"{AZURE} --zone-id {AZURE_ZONE.replace('/dns/', '/other/')}", "--zone-id"),
        (f"{AZURE} --zone-id {AZURE_ZONE.replace('dnszones', 'privateDnsZones')}", "--zone-id"),
    ],
)
def test_all_mistakes_are_named_at_once_and_nothing_is_printed(options: str, subjects: str) -> None:
    done = init(options, status=2)

    assert done.out == ""
    assert re.findall(r"(?m)^(?:error:|  -) (--[\w-]+)", done.err) == subjects.split()
    assert "spec." not in done.err


@pytest.mark.parametrize(
    "domain", ["", ".", "a..b", "*.example.com", "https://a.example", "192.0.2.1", f"a.{LONGEST}", "ä..b"]
)
def test_a_wrong_domain_is_reported_once(domain: str) -> None:
    for options in ALL:
        assert init(options, domain, status=2).err.startswith("error: DOMAIN ")


@pytest.mark.parametrize("option", ["--secret", "--rfc2136-tsig-secret", "--token"])
def test_a_secret_that_is_given_by_mistake_is_not_repeated(option: str) -> None:
    done = init(f"{SERVER} {option}=c2VjcmV0Cg==", status=2)

    assert "c2VjcmV0" not in done.out + done.err


@pytest.mark.parametrize("owner", ["a", "a=*.apps,WWW.", "a=**", "a=@,shop-*"])
def test_a_rule_admits_the_names_that_import_gives_to_the_same_owner(owner: str) -> None:
    (rule,) = printed(f"{AWS} --owner {owner}")["Zone"]["spec"]["allowedRecordSets"]
    owners = [given_owner(owner, "example.com")]
    target = ImportTarget("example.com", ObjectKey("dns", "zone"), "", owners, Provider("", ""))

    for name in ("@", "www", "www2", "apps", "xapps", "x.y.apps", "*.apps", "shop-1", "shop", "a", "www.a", "xa"):
        assert bool(re.fullmatch(rule["records"][0]["name"]["pattern"], name)) == (target.namespace_of(name) == "a")
    assert ("WARNING" in init(f"{AWS} --owner {owner}").err) == (target.namespace_of("@") == "a")


def test_a_global_api_key_is_not_taken_for_the_name_of_a_secret() -> None:
    key = "0123456789abcdef" * 2 + "01234"
    done = init(f"{CLOUDFLARE} --secret {key}", status=2)

    assert key not in done.out + done.err


def test_the_advice_warns_of_what_kubectl_apply_replaces() -> None:
    assert "repeat all earlier options" in " ".join(init(f"{AWS} --owner team-b").err.split())
    assert "whose labels kubectl apply would remove" in " ".join(init("--help").out.split())


def test_the_manual_names_the_field_for_an_account_that_a_second_call_cannot_add() -> None:
    first, second = printed(CLOUDFLARE), printed(f"{CLOUDFLARE} --cloudflare-account-id {'1' * 32}")
    (added,) = second["Identity"]["spec"].keys() - first["Identity"]["spec"].keys()

    assert first["Zone"]["spec"]["zoneClassRef"] != second["Zone"]["spec"]["zoneClassRef"]
    assert f"spec.{added}" in page("cloudflare")
    assert "--cloudflare-account-id" in init(CLOUDFLARE).err


def test_the_pipeline_reads_the_kinds_that_the_chart_enables() -> None:
    spec = printed(f"{AWS}")["ClusterDNSProvider"]["spec"]
    chart = yaml.safe_load((ROOT / "charts/dnsapi/charts/sources/values.yaml").read_text())

    assert (spec["type"], spec.get("compatibility")) == ("dns-api", None)
    assert {*spec["sources"]} == {*chart["settings"]["source"], "crd"}


def test_the_iam_actions_are_those_of_the_manual() -> None:
    statements = json.loads(page("route53").split("```json")[1].partition("```")[0])["Statement"]
    documented = {
        one["Resource"].rpartition(":")[2]: {*re.findall(r"route53:\w+", str(one["Action"]))} for one in statements
    }

    assert {part: {*actions} for part, actions in actions_without().items()} == documented


@pytest.mark.parametrize(
    ("region", "partition"), [("eu-west-1", "aws"), ("cn-north-1", "aws-cn"), ("us-gov-east-1", "aws-us-gov")]
)
def test_the_policy_is_for_the_partition_of_the_region(region: str, partition: str) -> None:
    assert f'"arn:{partition}:route53:::change/*"' in init(f"{AWS} --aws-region {region} --follows main").err


@pytest.mark.parametrize(("region", "is_printed"), [("eu-west-1", False), ("cn-north-1", True)])
def test_the_policy_is_printed_only_if_that_of_the_manual_does_not_fit(region: str, is_printed: bool) -> None:
    said = init(f"{AWS} --aws-region {region}").err

    assert ("route53:GetChange" in said) is is_printed
    assert ('Permissions on the manual\'s page "Route 53"' in said) is not is_printed
    assert "\n## Permissions\n" in page("route53")


@pytest.mark.parametrize(
    ("options", "pattern", "unneeded"),
    [
        (CLOUDFLARE, r"Zone, \w+, (?:Edit|Read)", ()),
        (f"{CLOUDFLARE} --zone-id {'1' * 32}", r"Zone, \w+, (?:Edit|Read)", ("Zone, Zone, Edit",)),
        (f"{GOOGLE} --dnssec", r"roles/dns\.\w+|dns\.(?!appthrust)\w+\.\w+", ("dns.managedZones.delete",)),
        (AZURE, r"DNS Zone \w+", ()),
        (SERVER, r"(?:update-policy|allow-transfer) \{.*\};", ()),
    ],
)
def test_the_other_rights_are_those_of_the_manual(options: str, pattern: str, unneeded: tuple[str, ...]) -> None:
    named = {*re.findall(pattern, init(options).err.replace('"', ""))}

    assert named
    assert named == {*re.findall(pattern, page(options.split()[1]))} - {*unneeded}


KMS_KEY = "arn:aws:kms:us-east-1:012345678989:key/1234-abcd"


@pytest.mark.parametrize(
    ("options", "dnssec", "said"),
    [
        (f"{AWS} --kms-key {KMS_KEY}", {"state": "Signed"}, "route53:CreateKeySigningKey"),
        (GOOGLE, {"state": "Signed"}, "dns.dnsKeys.list"),
        (CLOUDFLARE, {"state": "Signed"}, "registrar"),
        (SERVER, {}, "only watches"),
    ],
)
def test_a_signed_zone_comes_with_its_rights_and_steps(options: str, dnssec: object, said: str) -> None:
    found, plain = printed(f"{options} --dnssec"), init(options.partition(" --kms-key")[0])
    key = {"kmsKeyARN": KMS_KEY} if KMS_KEY in options else None

    assert (found["Zone"]["spec"]["dnssec"], found["ZoneClass"]["spec"]["parameters"].get("dnssec")) == (dnssec, key)
    assert said in init(f"{options} --dnssec").err
    assert ("dnssec" in plain.out, said in plain.err) == (False, False)


@pytest.mark.parametrize(
    ("options", "said"),
    [
        (f"{AWS} --dnssec", "--dnssec needs --kms-key"),
        (f"{AWS} --dnssec --kms-key alias/dns", "the ARN of a key"),
        (f"{AWS} --kms-key {KMS_KEY}", "--kms-key needs --dnssec"),
        (f"{GOOGLE} --dnssec --kms-key {KMS_KEY}", "--kms-key is not for the provider google"),
        (f"{AZURE} --dnssec", "--dnssec is not for the provider azure"),
        (f"{BRIDGE} --dnssec", "--dnssec is not for the provider bridge"),
    ],
)
def test_signing_that_cannot_work_is_refused(options: str, said: str) -> None:
    done = init(options, status=2)

    assert (done.out, said in done.err) == ("", True)


@pytest.mark.parametrize("domain", ["example.com", LONGEST])
def test_a_follower_replaces_no_object_of_its_leader(domain: str) -> None:
    leader = printed(SERVER, domain)
    name = leader["Zone"]["metadata"]["name"]
    found = printed(f"{SERVER} --follows {name}", domain)

    assert list(found) == ["Identity", "ZoneClass", "Zone"]
    assert all(one["metadata"]["name"] != leader[kind]["metadata"]["name"] for kind, one in found.items())
    assert (found["Zone"]["spec"]["follows"], found["Zone"]["spec"]["protection"]) == (
        {"name": name, "aliases": "CNAME"},
        {},
    )


def test_the_steps_for_a_follower_plan_first_and_publish_no_record() -> None:
    said = init(f"{GOOGLE} --follows example.com").err

    assert said.index("kubectl dns plan") < said.index("Apply the manifests") < said.index("kubectl dns zones")
    assert "kubectl dns create" not in said


@pytest.mark.parametrize(
    ("options", "words"),
    [
        ("--follows dns/main", "without its namespace"),
        ("--follows ''", "must be the name of a Zone"),
        ("--follows main --name main", "another --name"),
        ("--follows example.com-google", "another --name"),
        ("--follows main --pipeline", "not for a follower"),
    ],
)
def test_a_wrong_follower_is_not_printed(options: str, words: str) -> None:
    done = init(f"{GOOGLE} {options}", status=2)

    assert done.out == ""
    assert words in done.err


def test_a_follower_at_route53_may_check_that_its_zone_is_unsigned() -> None:
    assert "route53:GetDNSSEC" in init(f"{AWS} --follows example.com").err


def test_the_statements_about_the_kms_key_are_those_of_the_manual() -> None:
    said = init(
        "--provider route53 --aws-account-id 123456789012 --dnssec --kms-key arn:aws:kms:us-east-1:123456789012:key/KEY"
    )
    blocks = re.findall(r"```json\n(.*?)```", page("route53"), re.DOTALL)
    of_role, of_key = (json.loads(one) for one in blocks if "kms:" in one)

    assert [json.loads(one) for one in re.findall(r'{"Effect.*kms:.*}', said.err)] == [*of_key, of_role["Statement"][1]]


def test_subdomains_prints_the_rule_of_the_guide_after_those_of_owners() -> None:
    guide = section((ROOT / "docs" / "how-to" / "many-teams.md").read_text(), "Give each namespace a subdomain")
    (shown,) = yaml.safe_load(guide.split("```")[1].removeprefix("yaml"))["spec"]["allowedRecordSets"]
    shown["records"][0]["types"] += ["MX", "SRV", "CAA", "HTTPS"]

    assert printed(f"{AWS} --subdomains apps --owner web")["Zone"]["spec"]["allowedRecordSets"][1:] == [shown]
    assert "spec.quotas" in init(f"{AWS} --subdomains apps").err


@pytest.mark.parametrize("name", ["", "@.apps", "*.apps", "Apps", "apps.", "apps.example.com", "a|b"])
def test_subdomains_needs_a_plain_relative_name(name: str) -> None:
    assert "--subdomains must be" in init(f"{AWS} --subdomains='{name}'", status=2).err


def test_subdomains_can_lie_directly_below_the_domain() -> None:
    (rule,) = printed(f"{AWS} --subdomains @")["Zone"]["spec"]["allowedRecordSets"]
    said = " ".join(init(f"{AWS} --subdomains @").err.split())

    assert rule["records"][0]["name"]["pattern"] == r"(.+\.)?{namespace}"
    assert "below NAMESPACE.example.com." in said
    assert "WARNING: a namespace called www or mail" in said


@pytest.mark.parametrize(
    ("owner", "warns"), [("web=*.apps", True), ("web=**", True), ("web=*", False), ("web", False), ("web=apps", False)]
)
def test_an_owner_of_the_wildcard_beside_subdomains_gets_a_warning(owner: str, *, warns: bool) -> None:
    said = " ".join(init(f"{AWS} --subdomains apps --owner '{owner}'").err.split())

    assert ("web can also publish in every team's subdomain" in said) is warns


def test_two_hundred_owners_fit_and_too_many_are_refused_in_plain_words() -> None:
    owners = [f"--owner=team-{number}" for number in range(1001)]

    assert init(" ".join([AWS, *owners[:200]])).out.count("pattern:") == 200
    assert "a Zone has at most 1000 rules" in init(" ".join([AWS, *owners]), status=2).err


def test_a_follower_admits_teams_by_the_options_that_its_advice_names() -> None:
    follower = f"{GOOGLE} --follows example.com"
    assert "--owner, --subdomains or --all-namespaces" in " ".join(init(follower).err.split())

    rules = printed(f"{follower} --all-namespaces")["Zone"]["spec"]["allowedRecordSets"]

    assert rules == printed(f"{GOOGLE} --all-namespaces")["Zone"]["spec"]["allowedRecordSets"]
    assert "the leader's options" not in " ".join(init(f"{follower} --all-namespaces").err.split())
