"""Which name and Zone a Challenge gets, and what a team reads if it gets none."""

import re

import pytest
import yaml

from kubectl_dns.commands.init.teams import build_open_rule
from libdnsapi.acme.challenge import Challenge
from libdnsapi.acme.placement import PlacedRecord, Unsolvable, place_record, record_of
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import is_object_name
from libdnsapi.dns.names import is_subdomain
from tests.kubectl_dns.calls import called
from tests.libdnsapi.acme.objects import FQDN, NAME, NAME_LABEL, challenge, rule, zone
from tests.sources_controller.world import Document

ANY = [rule(pattern=".*")]
PRIVATE = {"nameServers": ["ns.example.net"], "visibility": "Private"}
MAIN = {"zoneRef": {"namespace": "dns", "name": "main"}}


def placed(zones: list[Document], **fields: object) -> PlacedRecord | Unsolvable:
    record = record_of(Challenge.model_validate(challenge(**fields)))
    if isinstance(record, Unsolvable):
        return record
    known = [Zone.model_validate(one) for one in zones]
    containing = [one for one in known if is_subdomain(record.fqdn, one.spec.domain_name)]
    named = next((one for one in known if one.key == record.zone_key), None)
    return place_record(record, containing, {NAME_LABEL: record.namespace}, named)


@pytest.mark.parametrize(
    ("zones", "fields", "chosen", "name"),
    [
        ([zone()], {}, "main", "_acme-challenge.team-a"),
        ([zone()], {"dns_name": "WWW.Team-A.example.com"}, "main", "_acme-challenge.www.team-a"),
        ([zone()], {"team": "dns", "dns_name": "example.com"}, "main", "_acme-challenge"),
        ([zone(), zone("child", NAME, ANY)], {}, "child", "_acme-challenge"),
        ([zone(), zone("child", NAME, ANY)], {"config": MAIN}, "main", "_acme-challenge.team-a"),
        ([zone(), zone("child", NAME, [rule("team-b")])], {}, "main", "_acme-challenge.team-a"),
        ([zone(), zone("inside", status=PRIVATE)], {}, "main", "_acme-challenge.team-a"),
        ([zone(), zone("never-accepted", NAME, ANY, status={})], {}, "main", "_acme-challenge.team-a"),
        ([zone(), zone("only-tokens", FQDN, ANY)], {}, "only-tokens", "@"),
        ([zone()], {"dns_name": "example.org", "config": {"recordName": f"Org.{NAME}."}}, "main", "org.team-a"),
        (
            [zone()],
            {"dns_name": f"{'x' * 63}.{'y' * 63}.{NAME}"},
            "main",
            f"_acme-challenge.{'x' * 63}.{'y' * 63}.team-a",
        ),
    ],
)
def test_the_longest_public_zone_that_admits_the_namespace_gets_the_record(
    zones: list[Document], fields: Document, chosen: str, name: str
) -> None:
    place = placed(zones, **fields)
    assert (place.zone.metadata.name, place.name) == (chosen, name)
    assert is_object_name(place.key.name)


@pytest.mark.parametrize(
    ("zones", "fields", "words"),
    [
        ([], {}, f"No public Zone that is Programmed contains {FQDN}."),
        ([zone(status=PRIVATE)], {}, "No public Zone"),
        ([zone(status=PRIVATE)], {"config": MAIN}, "is private"),
        ([zone(status={})], {"config": MAIN}, "is not Programmed"),
        ([zone(deletionTimestamp="2026-01-01T00:00:00Z")], {"config": MAIN}, "is being deleted"),
        ([zone("other")], {"config": MAIN}, "Zone dns/main (the solver's config.zoneRef) does not exist"),
        ([zone(), zone("twin")], {}, f"Zones dns/main and dns/twin contain {FQDN}. Choose one with config.zoneRef"),
        ([zone()], {"team": "team-b"}, f"Zone dns/main does not allow namespace team-b the TXT record {FQDN}."),
        ([zone(rules=[rule(types=["A"])])], {}, "Zone dns/main does not allow"),
        ([zone(), zone("child", NAME, [rule(pattern="www")])], {}, "Zone dns/child does not allow"),
        ([zone()], {"config": {"zoneref": {}}}, "mistake at config.zoneref."),
        ([zone()], {"config": {"zoneRef": {"name": "main", "ns": "dns"}}}, "mistake at config.zoneRef.ns."),
        ([zone()], {"config": "dns/main"}, "mistake at config."),
        ([zone()], {"config": {"recordName": f"*.{NAME}"}}, "The name of the TXT record"),
        ([zone()], {"key": "v=spf1 +all"}, "is not a DNS-01 token"),
    ],
)
def test_a_refusal_names_its_cause(zones: list[Document], fields: Document, words: str) -> None:
    assert words in placed(zones, **fields).message


@pytest.mark.parametrize(
    ("reference", "words"),
    [
        ({"name": "main"}, "does not exist. Without a namespace, zoneRef means the Certificate's."),
        ({"namespace": "platform", "name": "main"}, "does not exist. A Zone of that name is in another namespace."),
        ({"namespace": "dns", "name": "example.com"}, "takes the name of the Zone object, not its domain."),
        ({"namespace": "dns", "name": "mian"}, "does not exist. The issuer's owner"),
        ({"namespace": "dns", "name": "org"}, "is for another domain."),
        ({"namespace": "dns", "name": "inside"}, "is private"),
    ],
)
def test_each_mistake_in_zone_ref_has_its_message_and_a_correction_that_works(reference: Document, words: str) -> None:
    zones = [zone(), zone("org", "example.org"), zone("inside", status=PRIVATE)]
    message = placed(zones, config={"zoneRef": reference}).message
    assert words in message
    assert "CNAME" not in message
    corrected = yaml.safe_load(message[message.rindex("zoneRef: ") :])
    assert placed(zones, config=corrected).zone.metadata.name == "main"


def test_no_zone_is_proposed_to_a_namespace_that_it_does_not_admit() -> None:
    assert "main" not in placed([zone()], team="team-b", config={"zoneRef": {"name": "guess"}}).message


def test_beside_a_rule_for_all_namespaces_a_refusal_names_the_safe_ways() -> None:
    message = placed([zone(rules=[build_open_rule()])]).message
    widened = [zone(rules=[build_open_rule(), yaml.safe_load(message.partition("allowedRecordSets: ")[2])])]

    assert "HTTP-01" in message
    assert "--subdomains" in message
    assert placed(widened).name == "_acme-challenge.team-a"
    assert isinstance(placed(widened, team="team-b"), Unsolvable)


def test_a_refusal_by_an_exception_says_so_and_its_rule_helps() -> None:
    narrowed = rule(pattern=".*")
    narrowed["records"][0]["name"]["except"] = [r"(_acme-challenge\.)?team-a"]

    message = placed([zone(rules=[narrowed])]).message
    asked = yaml.safe_load(message.partition("allowedRecordSets: ")[2])

    assert "has an exception for that name" in message
    assert placed([zone(rules=[narrowed, asked])]).name == "_acme-challenge.team-a"


@pytest.mark.parametrize("team", ["team-b", "123", "true"])
def test_the_rule_in_a_refusal_allows_that_name_and_no_other(team: str) -> None:
    asked = yaml.safe_load(placed([zone()], team=team).message.partition("allowedRecordSets: ")[2])
    assert placed([zone(rules=[asked])], team=team).name == "_acme-challenge.team-a"
    assert isinstance(placed([zone(rules=[asked])], team=team, dns_name=f"www.{NAME}"), Unsolvable)


def print_rules(*options: str) -> list[Document]:
    printed = called("init", "example.com", "--provider=route53", "--aws-account-id=123456789012", *options)
    (found,) = [document for document in yaml.safe_load_all(printed.out) if document["kind"] == "Zone"]
    return list(found["spec"]["allowedRecordSets"])


@pytest.mark.parametrize(
    ("options", "host"),
    [
        (["--owner=team-a=shop"], "shop.example.com"),
        (["--owner=team-a=@,*"], "example.com"),
        (["--owner=team-a=shop", "--owner=team-b=**"], "shop.example.com"),
        (["--owner=team-a=shop", "--all-namespaces"], "shop.example.com"),
        (["--all-namespaces"], "shop.example.com"),
    ],
)
def test_the_option_in_a_refusal_gives_the_certificate_to_that_team_alone(options: list[str], host: str) -> None:
    message = placed([zone(rules=print_rules(*options))], dns_name=host).message
    (added,) = re.findall(r"add (--owner \S+) to kubectl dns init", message)

    zones = [zone(rules=print_rules(*options, *added.split()))]

    assert isinstance(placed(zones, dns_name=host), PlacedRecord)
    assert isinstance(placed(zones, dns_name=host, team="team-b"), Unsolvable)
