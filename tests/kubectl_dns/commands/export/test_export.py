"""An export is a backup: it has what is published, comes back whole, and octoDNS loads its file."""

import json
import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import given, settings
from octodns.provider.yaml import YamlProvider
from octodns.yaml import safe_load
from octodns.zone import Zone

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.exports.files import UNKNOWN_TYPE
from kubectl_dns.shared.plans import differences
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.dns import generic, rdata
from tests.apiserver.manifests import changed
from tests.apiserver.program import condition
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.exported import (
    ADDRESS,
    DOMAIN,
    LIVE,
    OWN,
    PROVIDERS,
    RANDOM_ZONES,
    all_stored,
    auto,
    content,
    every_type,
    exported,
    stored,
)
from tests.kubectl_dns.recorded import later_release
from tests.kubectl_dns.recorded.server import OWNER, Server, read_recording
from tests.kubectl_dns.recorded.transcribing import transcribe_commands

pytestmark = pytest.mark.filterwarnings("ignore:YamlProvider. escaped_semicolons:DeprecationWarning")
WWW = stored("route53", content("www", "A", ADDRESS))


def imported(folder: Path, text: str) -> list[Document]:
    """Return the RecordSets that an import without options writes, as they are once they are live."""
    (folder / f"{DOMAIN}.yaml").write_text(text)
    done = called("import", folder / f"{DOMAIN}.yaml", "--zone=dns/z", "--strict")
    assert done.status == 0, done.err
    return [changed(one, metadata__generation=1, status__conditions=LIVE) for one in yaml.safe_load_all(done.out)]


def contents(record_sets: list[Document]) -> dict[tuple[str, str], Document]:
    specs = (changed(one["spec"], adoption=None) for one in record_sets)
    return {(spec["name"], spec["type"]): spec for spec in specs}


def differing(before: list[Document], after: list[Document]) -> list[tuple[Document | None, Document | None]]:
    old, new = contents(before), contents(after)
    pairs = ((old.get(key), new.get(key)) for key in old | new)
    return [(one, other) for one, other in pairs if other is None or differences.action(one, other) != "none"]


def in_octodns(folder: Path, text: str) -> dict[tuple[str, str], Any]:
    (folder / f"{DOMAIN}.yaml").write_text(text)
    zone = Zone(f"{DOMAIN}.", [])
    YamlProvider("files", str(folder)).populate(zone)
    zone.validate()
    return {(one.name, one._type): one for one in zone.records}


@pytest.mark.slow
@pytest.mark.parametrize("shape", ["manifests", "bind", "octodns", "json"])
@pytest.mark.parametrize("provider", PROVIDERS)
def test_a_zone_with_every_type_comes_back_whole(provider: str, shape: str, tmp_path: Path) -> None:
    before = all_stored(provider, every_type(provider))
    first = exported(provider, before, shape)
    after = imported(tmp_path, first.out)
    names = {key: one["metadata"] for key, one in zip(contents(before), before, strict=True)}
    renamed = [changed(one, metadata=names[key]) for key, one in zip(contents(after), after, strict=True)]

    assert first.err.startswith(f"{len(before)} ")
    assert differing(before, after) == []
    assert exported(provider, renamed, shape).out == first.out


@pytest.mark.parametrize("provider", PROVIDERS)
def test_octodns_loads_all_that_is_no_comment_and_reads_the_same_values(provider: str, tmp_path: Path) -> None:
    specs = [spec for spec in every_type(provider) if "alias" not in spec.get("options", {})]  # they need a plugin
    done = exported(provider, all_stored(provider, specs), "octodns")
    loaded = in_octodns(tmp_path, done.out)
    comments = [line.split()[1:3] for line in done.err.splitlines() if line.startswith("  comment")]
    own = [["cert", "CERT"], ["smimea", "SMIMEA"]] if provider == "rfc2136" else []

    assert sorted(comments) == sorted([f"{name}.{DOMAIN}", type_] for name, type_ in [["chunks", "TXT"], *own])
    for spec in (spec for spec in specs if [f"{spec['name']}.{DOMAIN}", spec["type"]] not in comments):
        name, type_ = spec["name"].replace("@", ""), spec["type"]
        if type_ == "TXT":
            assert {value.to_raw_text() for value in loaded[name, type_].values} == set(spec["txt"]["values"])
        elif rdata.is_generic(type_) and name not in {
            "enum",
            "unbalanced",
        }:  # octoDNS writes their flags in upper case
            read = [generic.meaning(type_, value.to_rdata_text()) for value in loaded[name, type_].values]
            assert read == [generic.meaning(type_, text) for text in spec["rdata"]["values"]]
        else:
            assert loaded[name, "ALIAS" if (name, type_) == ("", "CNAME") else type_].ttl == spec.get("ttl", 300)


@pytest.mark.slow
@settings(max_examples=max(20, settings().max_examples // 5))
@given(specs=RANDOM_ZONES)
def test_random_values_come_back_and_octodns_loads_them(
    tmp_path_factory: pytest.TempPathFactory, specs: list[Document]
) -> None:
    folder, before = tmp_path_factory.mktemp("random"), all_stored("rfc2136", specs)
    done = exported("rfc2136", before, "octodns")

    assert len(in_octodns(folder, done.out)) == len(specs) - done.err.count("\n  comment")
    assert differing(before, imported(folder, done.out)) == []
    assert differing(before, imported(folder, exported("rfc2136", before, "bind").out)) == []


def test_aliases_are_written_as_octodns_route53_does() -> None:
    done = exported("route53", all_stored("route53", OWN["route53"]), "octodns")
    service = {"name": "d111111abcdef8.cloudfront.net.", "hosted-zone-id": "Z2FDTNDATAQYW2"}
    a, aaaa = {"type": "A", "evaluate-target-health": True}, {"type": "AAAA", "evaluate-target-health": False}

    assert safe_load(done.out) == {
        "": [{"type": "Route53Provider/ALIAS", "values": [service | a, service | aaaa]}],
        "inside": [{"type": "Route53Provider/ALIAS", "values": [{"name": "host2"} | a]}],
    }
    assert f"comment  other.{DOMAIN}  A" in done.err


def test_cloudflares_options_are_written_as_cloudflare_and_octodns_do(tmp_path: Path) -> None:
    proxied = [stored("cloudflare", auto("app", "A", {"addresses": ["192.0.2.1"]}, proxied=True, comment="shop"))]
    record = in_octodns(tmp_path, exported("cloudflare", proxied, "octodns").out)["app", "A"]

    assert record.octodns == {"cloudflare": {"proxied": True, "auto-ttl": True, "comment": "shop"}}
    assert exported("cloudflare", proxied, "bind").out.endswith(
        f"app.{DOMAIN}. 1 IN A 192.0.2.1 ; shop cf_tags=cf-proxied:true\n"
    )


@pytest.mark.parametrize(
    ("provider", "adoption"),
    [("route53", {"hostedZoneId": "ZOWN"}), ("cloudflare", {"zoneID": "0a" * 16}), ("rfc2136", None)],
)
def test_manifests_adopt_the_zone_and_its_records(provider: str, adoption: Document | None, tmp_path: Path) -> None:
    done = exported(provider, all_stored(provider, every_type(provider)), "manifests")
    zone, *record_sets = yaml.safe_load_all(done.out)
    (tmp_path / "backup.yaml").write_text(done.out)

    assert zone["spec"].get("adoption") == adoption
    assert all(one["spec"]["adoption"] == {"enabled": True, "whenMissing": "Create"} for one in record_sets)
    assert called("plan", "--offline", "-f", tmp_path / "backup.yaml").status == 0


def failing(reason: str, generation: int = 1) -> Document:
    found = [one | {"observedGeneration": generation} for one in (LIVE[0], condition("Programmed", "False", reason))]
    return changed(WWW, status__conditions=found, metadata__generation=generation)


REFUSED = changed(WWW, status__conditions=[condition("Accepted", "False", "NotAllowedByZone")])


@pytest.mark.parametrize(
    ("record_set", "manifest", "is_published", "said"),
    [
        (REFUSED, None, False, "the Zone refuses it (NotAllowedByZone)"),
        (changed(WWW, metadata__deletionTimestamp="2026-01-01T00:00:00Z"), None, False, "it is being deleted"),
        (changed(WWW, status={}), "plain", False, "the Zone has not accepted it"),
        (failing("ProviderConflict"), "plain", False, "it is not published (ProviderConflict)"),
        (failing("ProviderInvalidRequest"), "plain", False, "it is not published (ProviderInvalidRequest)"),
        (failing("ProviderInvalidRequest", 2), "adopts", True, "1 Failed: DNS may have other values"),
        (failing("ProviderAccessDenied"), "adopts", True, "1 Failed: DNS may have other values"),
        (changed(REFUSED, metadata__finalizers=[RECORDSET_FINALIZER]), "adopts", True, "1 Refused: DNS may have"),
    ],
)
def test_a_backup_has_what_is_published_and_names_the_rest(
    record_set: Document, manifest: str | None, said: str, *, is_published: bool
) -> None:
    _, *manifests = yaml.safe_load_all(exported("route53", [record_set], "manifests").out)
    done = exported("route53", [record_set], "json")

    assert ["adopts" if "adoption" in one["spec"] else "plain" for one in manifests] == [manifest] * bool(manifest)
    assert len(json.loads(done.out)["items"]) == is_published
    assert done.err.startswith(f"{int(is_published)} record set")
    assert said in done.err


@pytest.mark.parametrize("shape", ["bind", "octodns"])
def test_an_invalid_record_set_is_named_and_not_counted(shape: str) -> None:
    done = exported("route53", [stored("route53", content("www", "SRV", ["1 2 3 x.\nlogin A 192.0.2.1"]))], shape)

    assert done.err.splitlines()[0] == f"0 record sets of {DOMAIN}."
    assert f"left out  www.{DOMAIN}  SRV" in done.err
    assert "login" not in done.out


def test_a_damaged_comment_stops_an_import(tmp_path: Path) -> None:
    text = exported("route53", all_stored("route53", every_type("route53")), "bind").out
    (tmp_path / "zone").write_text(text.replace('"content"', '"other"'))
    done = called("import", tmp_path / "zone", "--zone=dns/z")

    assert done.status == 2
    assert "this comment of `kubectl dns export` is damaged" in done.err


def test_the_first_record_sets_that_are_not_live_are_named() -> None:
    denied = failing("ProviderAccessDenied")
    done = exported("route53", [changed(denied, metadata__name=f"r{n}", spec__name=f"h{n}") for n in range(23)], "bind")
    named = [line for line in done.err.splitlines() if line.startswith("  not live")]

    assert done.out.count("192.0.2.1") == 23
    assert named[0] == f"  not live  h0.{DOMAIN}  A  (dns/r0)  Failed: ProviderAccessDenied"
    assert named[20:] == ["  not live  and 3 more: kubectl dns records --all-namespaces --problems"]


@pytest.mark.parametrize(
    ("options", "owners"),
    [
        ([], ["team-a/web", "team-b/web"]),
        (["--owner=shop=b"], ["team-a/web", "shop/web"]),
        (["--namespace=all"], ["all/web", "all/web-"]),
    ],
)
def test_json_comes_back_with_its_owners(options: list[str], owners: list[str], tmp_path: Path) -> None:
    before = [changed(WWW, metadata__namespace=f"team-{one}", metadata__name="web", spec__name=one) for one in "ab"]
    (tmp_path / "backup").write_text(exported("route53", before, "json").out)
    done = called("import", tmp_path / "backup", "--zone=dns/z", *options)
    found = ["{namespace}/{name}".format(**one["metadata"]) for one in yaml.safe_load_all(done.out)]

    assert [re.sub("[0-9a-f]{10}$", "", one) for one in found] == owners


@pytest.mark.parametrize(
    ("expression", "is_loaded"),
    [
        *(
            (one, True)
            for one in (r"!^\+49(.*)$!sip:\1@a!", "!^.*$!a!i", "/(a|b){1,3}[]a-z(]()/b/", "![[:digit:]]+)!!")
        ),
        *((f"!{one}!a!", False) for one in ("^(.*$", "^+49", ".*?", "(?i)a", "a|", "[a", "[z-a]", "a{2,1}", "a{256}")),
        *((one, False) for one in (r"!(a)!\2!", r"!a!\0!", r"!\1(a)!b!", "![[:word:]]!a!", "!a!b", "!!a!")),
    ],
)
def test_a_naptr_that_bind_refuses_becomes_a_comment(expression: str, *, is_loaded: bool) -> None:
    value = '1 1 "u" "E2U+sip" "{}" .'.format(expression.replace("\\", "\\\\"))
    done = exported("route53", [stored("route53", content("enum", "NAPTR", [value]))], "bind")

    assert (" IN NAPTR " in done.out, "dnsapi-record:" in done.out) == (is_loaded, not is_loaded)


LATER = stored("route53", {"name": "new", "type": "HHIT", "ttl": 60, "rdata": {"values": ["AQID"]}}, "new")
"""A record type of a later release."""


def test_manifests_keep_the_types_and_fields_of_a_later_release() -> None:
    before = [LATER, changed(WWW, spec__later={"a": [1]}, spec__a__later=True)]
    _, *after = yaml.safe_load_all(exported("route53", before, "manifests").out)

    assert [changed(manifest["spec"], adoption=None) for manifest in after] == [
        changed(claim["spec"], adoption=None) for claim in before
    ]


@pytest.mark.parametrize("options", [{}, {"options": {"later": True}}])
@pytest.mark.parametrize("shape", ["bind", "octodns", "json", "csv", "tsv"])
def test_other_formats_name_a_type_of_a_later_release_as_left_out(shape: str, options: Document) -> None:
    done = exported("route53", [LATER | {"spec": LATER["spec"] | options}, WWW], shape)

    assert done.err.splitlines() == [
        f"1 record set of {DOMAIN}.",
        f"  left out  new.{DOMAIN}  HHIT  (dns/new)  {UNKNOWN_TYPE}; manifests have it",
    ]
    assert "192.0.2.1" in done.out
    assert [line for line in done.out.splitlines() if "HHIT" in line and "Left out: " not in line] == []


@pytest.mark.parametrize("shape", ["bind", "octodns", "json"])
def test_no_manifest_is_promised_for_an_unmanaged_record_of_an_unknown_type(shape: str, tmp_path: Path) -> None:
    server = Server(later_release.change_types(read_recording()), OWNER, "dns")
    transcript = transcribe_commands(server, f"export dns/example.com --unmanaged -o {shape}", tmp_path)

    assert f"{later_release.TYPE}  (unmanaged)  {UNKNOWN_TYPE}\n" in transcript


@pytest.mark.parametrize("shape", ["bind", "octodns"])
def test_an_import_tells_that_a_backup_lacks_a_type_of_a_later_release(shape: str, tmp_path: Path) -> None:
    (tmp_path / f"{DOMAIN}.yaml").write_text(exported("route53", [LATER, WWW], shape).out)
    done = called("import", tmp_path / f"{DOMAIN}.yaml", "--zone=dns/z", "--strict")

    assert done.status == 1
    assert f"new.{DOMAIN}  HHIT  the backup lacks its values" in done.err
