"""A broken group of another project does not hide the others."""

from kubectl_dns.objects import discovery


def test_null_stands_for_an_empty_list() -> None:
    groups = [{"name": "metrics.k8s.io", "versions": None}, {"name": "a.io", "versions": [{"groupVersion": "a.io/v1"}]}]

    assert discovery.index_groups({"groups": groups}) == {"metrics.k8s.io": [], "a.io": ["a.io/v1"]}
    assert discovery.list_versions(groups[0]) == []
    assert discovery.list_resources({"resources": None}) == ()
