"""Which record a marker is about, if nobody has said which prefix or suffix ExternalDNS uses."""

import pytest

from libdnsapi.rules.ownership.marked_records import read_markers

NAMES = {f"{name}.x.test" for name in ("www", "my-app", "app", "edns", "a", "shop", "*.apps")} | {"x.test"}


def list_marked(*markers: str, is_alias: bool = False) -> set[str]:
    marked = set()
    for reading in read_markers([f"{marker}.x.test".removeprefix("@.") for marker in markers], NAMES):
        name = reading.name.removesuffix("x.test").removesuffix(".") or "@"
        types = ("A", "AAAA", "CNAME", "MX", "TXT")
        marked.update(f"{name} {type_}" for type_ in types if reading.covers(type_, is_alias=is_alias))
    return marked


@pytest.mark.parametrize(
    ("marker", "expected"),
    [
        ("a-www", {"www A"}),
        ("aaaa-www", {"www AAAA"}),
        ("mx-www", {"www MX"}),
        ("txt-www", {"www TXT", "www A", "www CNAME"}),
        ("www", {"www A", "www CNAME"}),
        ("a-my-app", {"my-app A"}),
        ("a-a", {"a A"}),
        ("edns-a-my-app", {"my-app A"}),
        ("external-dns-a-www", {"www A"}),
        ("external-dns-www", {"www A", "www CNAME"}),
        ("k8saaaa-www", {"www AAAA"}),
        ("k8s.cname-www", {"www CNAME"}),
        ("txt.a-www", {"www A"}),
        ("a-www-txt", {"www A"}),
        ("www-cname", {"www CNAME"}),
        ("a.www", {"www A"}),
        ("a-txt.www", {"www A"}),
        ("a-*.apps", {"*.apps A"}),
        ("txt.a-*.apps", {"*.apps A"}),
        ("cname-wildcard.apps", {"*.apps CNAME"}),
        ("@", {"@ A", "@ CNAME"}),
        ("_owner.a", {"a A", "a CNAME"}),
        ("_owner.aaaa", {"@ AAAA"}),
        ("a-abc-", {"@ A"}),
    ],
)
def test_a_marker_is_found_whatever_its_prefix_or_suffix(marker: str, expected: set[str]) -> None:
    assert list_marked(marker) == expected


@pytest.mark.parametrize("marker", ["a-gone", "gone", "k8s-a-gone", "k8s-a-gone.shop", "a-gone.apps", "k8s.a-gone"])
def test_the_marker_of_a_deleted_host_counts_for_no_parent_and_no_wildcard(marker: str) -> None:
    assert list_marked(marker) == set()


def test_a_prefix_with_a_dot_is_known_by_its_other_markers() -> None:
    assert list_marked("a-prod") == set()
    assert list_marked("a-prod", "a-prod.www") == {"@ A", "www A"}


def test_an_alias_counts_as_a_cname_too() -> None:
    assert list_marked("cname-www", is_alias=True) >= {"www A", "www AAAA"}
