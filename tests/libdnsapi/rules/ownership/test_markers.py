import pytest

from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.rules.ownership.markers import marker_names, owner_of


@pytest.mark.parametrize(
    ("value", "owner"),
    [
        ("heritage=external-dns,external-dns/owner=prod", "prod"),
        ('"heritage=external-dns,external-dns/owner=prod,external-dns/resource=ingress/a/b"', "prod"),
        ('"\\"heritage=external-dns,external-dns/owner=prod\\""', "prod"),
        ('"heritage=external-dns,external-dns/ow" "ner=team/prod"', "team/prod"),
        ('"heritage=external-dns"', ""),
        ('"heritage=mate,external-dns/owner=prod"', None),
        ('"external-dns/owner=prod"', None),
        ('"v=spf1 -all"', None),
    ],
)
def test_a_marker_names_its_owner_however_it_is_quoted(value: str, owner: str | None) -> None:
    assert owner_of(value) == owner


@pytest.mark.parametrize(
    ("name", "type_", "flags", "first_labels"),
    [
        ("www", "A", {}, "a-www www"),
        ("www", "AAAA", {}, "aaaa-www"),
        ("www", "A alias", {}, "a-www cname-www www"),
        ("www", "AAAA alias", {}, "aaaa-www cname-www www"),
        ("www", "CNAME", {"txtPrefix": "K8s."}, "k8s.cname-www k8s.www"),
        ("www.eu", "A", {"txtSuffix": "-txt"}, "a-www-txt.eu www-txt.eu"),
        ("www", "A", {"txtPrefix": "_%{record_type}."}, "_a.www _.www"),
        ("www", "MX", {"txtSuffix": "-%{record_type}"}, "www-mx www-"),
        ("*.apps", "A", {}, "a-*.apps *.apps"),
        ("*.apps", "A", {"txtWildcardReplacement": "any"}, "a-any.apps any.apps"),
        ("a-team", "A", {}, "a-a-team"),
    ],
)
def test_markers_are_where_external_dns_looks_for_them(
    name: str, type_: str, flags: dict[str, str], first_labels: str
) -> None:
    settings = MarkerSettings.model_validate({"txtOwnerId": "prod", **flags})
    found = marker_names(f"{name}.example.com", type_.split(maxsplit=1)[0], settings, alias="alias" in type_)
    assert found == tuple(f"{label}.example.com" for label in first_labels.split())
