"""What the rules and the pipeline of `kubectl dns init` grant, by the code that decides it in the cluster."""

from pathlib import Path

import pytest
import yaml

from e2e.pages import section
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import AllowedRecordSetsRule, Zone
from libdnsapi.rules.access.policy import policy_refusal, zone_refusal
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.init.options import AWS, CLOUDFLARE, init, printed
from tools.generated import ROOT

GUIDE = ROOT / "docs" / "how-to" / "many-teams.md"


def list_allowed_types(options: str, namespace: str, name: str) -> set[str]:
    zone = Zone.model_validate(printed(f"{AWS} {options}")["Zone"])
    labels = {"kubernetes.io/metadata.name": namespace}
    return {type_.value for type_ in RecordType if zone_refusal(zone, namespace, labels, name, type_) is None}


@pytest.mark.parametrize("name", ["www", "a", "1", "api.v2.shop", "my-app", "xn--bcher-kva"])
def test_all_namespaces_may_have_addresses_and_cnames_at_a_host_name(name: str) -> None:
    assert list_allowed_types("--all-namespaces", "anybody", name) == {"A", "AAAA", "CNAME"}


@pytest.mark.parametrize(
    "name", ["@", "*", "*.apps", "_acme-challenge", "_acme-challenge.www", "s1._domainkey", "my_app", "www.my_app"]
)
def test_all_namespaces_get_no_apex_wildcard_or_name_with_an_underscore(name: str) -> None:
    assert list_allowed_types("--all-namespaces", "anybody", name) == set()


def test_an_owner_keeps_its_further_types_beside_all_namespaces() -> None:
    options = "--all-namespaces --owner shop"

    assert "TXT" in list_allowed_types(options, "shop", "_dmarc.shop")
    assert list_allowed_types(options, "anybody", "www.shop") == set()


def test_the_guide_shows_the_rule_for_all_namespaces() -> None:
    text = section(GUIDE.read_text(), "Admit every namespace")
    shown = yaml.safe_load(text.split("```")[1].removeprefix("yaml"))

    assert printed(f"{AWS} --all-namespaces")["Zone"]["spec"]["allowedRecordSets"] == shown["spec"]["allowedRecordSets"]


def test_the_proxy_is_a_setting_of_the_pipeline_and_changes_no_other_object() -> None:
    plain = printed(f"{CLOUDFLARE}")
    proxied = printed(f"{CLOUDFLARE} --cloudflare-proxied")

    assert proxied["ClusterDNSProvider"]["spec"].pop("config") == {"cloudflare-proxied": "true"}
    assert proxied == plain


def test_the_guide_shows_the_exceptions_of_reserved_names() -> None:
    text = section(GUIDE.read_text(), "In the rule for every namespace")
    options = text.split("```")[1].partition("--all-namespaces")[2].partition(">")[0]
    shown = yaml.safe_load(text.split("```")[3].removeprefix("yaml"))

    assert printed(f"{AWS} --all-namespaces {options}")["Zone"]["spec"]["allowedRecordSets"][-1:] == shown


def import_zone(folder: Path, owner: str) -> Ended:
    file = folder / "example.com.zone"
    names = ("shop", "www.shop", "workshop")
    file.write_text("".join(f"{name}.example.com. 300 IN A 192.0.2.1\n" for name in names))
    options = ("--zone=dns/example.com", "--domain=example.com", "--provider=route53", "--namespace=dns")
    return called("import", file, *options, f"--owner={owner}")


def test_import_gives_a_namespace_alone_its_subdomain(tmp_path: Path) -> None:
    manifests = yaml.safe_load_all(import_zone(tmp_path, "shop").out)

    namespaces = {manifest["spec"]["name"]: manifest["metadata"]["namespace"] for manifest in manifests}
    assert namespaces == {"shop": "shop", "www.shop": "shop", "workshop": "dns"}


def test_a_lone_star_gives_all_imported_names_and_the_printed_rule_allows_exactly_those(tmp_path: Path) -> None:
    imported = import_zone(tmp_path, "shop=*")
    rule = yaml.safe_load(imported.err.partition("allows no others: ")[2].partition("\n")[0])
    rules = [AllowedRecordSetsRule.model_validate(rule)]

    def allows(name: str, type_: RecordType = RecordType.A) -> bool:
        return policy_refusal(rules, {"kubernetes.io/metadata.name": "shop"}, name, type_) is None

    assert [manifest["metadata"]["namespace"] for manifest in yaml.safe_load_all(imported.out)] == ["shop"] * 3
    assert all(map(allows, ("shop", "www.shop", "workshop")))
    assert not any(map(allows, ("@", "*", "blog", "www-shop", "api.shop")))
    assert not allows("shop", RecordType.TXT)
    assert "allowedRecordSets" not in import_zone(tmp_path, "dns=*").expect(0).err


@pytest.mark.parametrize("owner", ["shop=", "=www", "Shop", "a.b=www", "shop=www.example.com"])
def test_import_and_init_refuse_a_wrong_owner_in_the_same_words(tmp_path: Path, owner: str) -> None:
    imported = import_zone(tmp_path, owner)

    assert imported.status == 2
    assert imported.err == init(f"{AWS} --owner={owner}", status=2).err


@pytest.mark.parametrize(
    ("owners", "wildcard"),
    [
        ("--owner bay --owner fig=www.bay", "*.www.bay"),
        ("--owner bay=*.apps --owner fig=apps", "*.apps"),
        ("--owner bay=** --owner fig=@", "*"),
    ],
)
def test_no_wildcard_answers_for_the_challenge_of_another_owner(owners: str, wildcard: str) -> None:
    assert list_allowed_types(owners, "bay", wildcard) == set()
    assert "TXT" in list_allowed_types(owners, "bay", wildcard.replace("*", "*.other"))


@pytest.mark.parametrize(("option", "zone_type"), [("--private", "Private"), ("--public", "Public")])
def test_only_the_user_knows_who_asks_a_dns_server(option: str, zone_type: str) -> None:
    server = "--provider rfc2136 --rfc2136-host ns1.example.com --rfc2136-tsig-keyname dnsapi"

    assert printed(f"{server} {option}")["ZoneClass"]["spec"]["parameters"] == {"zoneType": zone_type}
    assert "--private or --public is required" in init(server, status=2).err
    assert "--private and --public are for DNS servers" in init(f"{AWS} {option}", status=2).err
