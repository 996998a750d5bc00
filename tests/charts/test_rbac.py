"""Exactly which rights each component gets: a right more or less is red here."""

import re

import pytest

from core_controller.settings import CoreSettings
from e2e.kube import Document
from libdnsapi.api.provider_table import BUILT_IN, PIPELINE_PROVIDERS, ProviderRow
from libdnsapi.sources.objects.endpoints import SourceHold
from libdnsapi.sources.objects.public_fields import KINDS_OF_OWN_WORK
from libdnsapi.sources.objects.target_from import parse_reference
from sources_controller.settings import KNOWN_SOURCES
from tests.charts.conftest import Render, RenderError
from tests.charts.rights import (
    DNS,
    EXPECTED,
    EXTERNALDNS,
    FOLLOW,
    FOLLOWERS,
    GATEWAY,
    GRANTS,
    READ,
    READ_PATCH,
    ROUTE53,
    SOURCES,
    Right,
    flattened,
    leases,
    rights,
)
from tests.charts.values import VALUES, arguments, named, of_kind, switched
from tools.kinds import KINDS


@pytest.mark.spec("CORE-ZC-012", "CORE-DL-013")
def test_each_component_has_exactly_these_rights(render: Render) -> None:
    assert rights(render()) == EXPECTED


def test_secrets_are_readable_only_in_the_named_namespaces(render: Render) -> None:
    named = {"route53": {"settings": {"secretNamespaces": ["team-a", "team-b"]}}}

    found = rights(render(named))

    assert {key for key in found if key not in EXPECTED} == {"route53 in team-a", "route53 in team-b"}
    assert found["route53 in team-a"] == {("", "secrets", FOLLOW)}
    assert found["route53"] == EXPECTED["route53"]


@pytest.mark.parametrize("row", BUILT_IN, ids=lambda row: row.name)
def test_a_providers_controller_has_the_rights_of_route_53s_on_its_own_kind(render: Render, row: ProviderRow) -> None:
    secrets = {} if row.has_instances else {"secretNamespaces": ["team-a"]}

    found = rights(render({row.name: {**switched(row.name), "settings": secrets}}))

    own = {(row.group, row.identity_plural, READ_PATCH), (row.group, f"{row.identity_plural}/status", "update")}
    own |= {(one.group, name, " ".join(sorted(one.verbs))) for one in row.extra_rights for name in one.resources}
    own.add((DNS, f"providers/={row.group}", "patch"))
    assert found[row.name] == own | {right for right in EXPECTED["route53"] if ROUTE53 not in right[0] + right[1]}
    assert found[f"{row.name} in dns-system"] == leases(row.name)
    assert found.get(f"{row.name} in team-a") == ({("", "secrets", FOLLOW)} if secrets else None)


def test_without_a_certificate_of_its_own_the_webhook_writes_nothing(render: Render) -> None:
    found = rights(render(VALUES["an existing certificate"]))

    assert "webhook in dns-system" not in found
    assert {verbs for _, _, verbs in found["webhook"]} == {READ, FOLLOW}


def test_sources_read_the_kinds_that_are_chosen_and_write_record_sets_alone(render: Render) -> None:
    chosen = {"enabled": True, "settings": {"source": ["gateway-httproute", "gateway-tlsroute", "ingress"]}}

    found = rights(render({"sources": chosen}))

    assert found["sources"] == SOURCES | {
        (GATEWAY, "gateways", FOLLOW),
        (GATEWAY, "listenersets", FOLLOW),
        (GATEWAY, "httproutes", FOLLOW),
        (GATEWAY, "tlsroutes", FOLLOW),
        ("networking.k8s.io", "ingresses", FOLLOW),
    }
    assert found["sources in dns-system"] == leases("sources")


@pytest.mark.parametrize(
    ("settings", "groups"),
    [
        ({"source": ["traefik-proxy"]}, ["traefik.io"]),
        ({"source": ["traefik-proxy"], "traefikEnableLegacy": True}, ["traefik.io", "traefik.containo.us"]),
        (
            {"source": ["traefik-proxy"], "traefikEnableLegacy": True, "traefikDisableNew": True},
            ["traefik.containo.us"],
        ),
        ({"source": ["traefik-proxy"], "traefikDisableNew": True}, []),
        ({"source": [], "traefikEnableLegacy": True}, []),
    ],
)
def test_traefiks_groups_are_read_only_if_chosen(
    render: Render, settings: dict[str, object], groups: list[str]
) -> None:
    found = rights(render({"sources": {"enabled": True, "settings": settings}}))

    kinds = ("ingressroutes", "ingressroutetcps", "ingressrouteudps")
    assert found["sources"] - SOURCES == {(group, kind, FOLLOW) for group in groups for kind in kinds}


def test_openshifts_routes_are_read_if_chosen(render: Render) -> None:
    found = rights(render({"sources": {"enabled": True, "settings": {"source": ["openshift-route"]}}}))

    assert found["sources"] - SOURCES == {("route.openshift.io", "routes", FOLLOW)}


def test_managed_pipelines_take_rights_of_their_own(render: Render) -> None:
    found = rights(render({"sources": {"enabled": True, "managed": {"enabled": True}, "settings": {"source": []}}}))

    assert found["sources"] - SOURCES == {
        (DNS, "zoneclasses", "create patch"),
        (DNS, "zones", "get"),
        (DNS, "zones", "create patch"),
        *((row.group, row.identity_plural, "create get patch") for row in PIPELINE_PROVIDERS.values()),
    }


@pytest.mark.parametrize("resource", ["secrets", "*"])
def test_references_to_secrets_cannot_be_granted(render: Render, resource: str) -> None:
    references = [{"apiGroups": [""], "resources": [resource]}]

    with pytest.raises(RenderError, match=r"never secrets"):
        render({"sources": {"enabled": True, "references": references}})


def aggregated(documents: list[Document], role: str) -> set[Right]:
    """Return what the default role `role` gets."""
    label = f"rbac.authorization.k8s.io/aggregate-to-{role}"
    found = [one for one in of_kind(documents, "ClusterRole") if label in one["metadata"]["labels"]]
    return {right for one in found for rule in one["rules"] for right in flattened(rule)}


WRITE = "create delete deletecollection patch update"


def test_application_teams_write_record_sets_and_no_zones(render: Render) -> None:
    documents = render()

    assert aggregated(documents, "edit") == aggregated(documents, "admin") == {(DNS, "recordsets", WRITE)}
    assert aggregated(documents, "view") == {
        (DNS, "zones", READ),
        (DNS, "recordsets", READ),
        (DNS, "zoneclasses", READ),
        (DNS, "zonegrants", READ),
        (EXTERNALDNS, "dnsproviders", READ),
        ("", "events", "list"),
    }


def test_the_category_dns_holds_what_a_viewer_may_read(render: Render) -> None:
    """`kubectl get dns` fails as a whole where one of its kinds may not be read."""
    fewest = aggregated(render({"core": {"zoneGrants": {"enabled": False}}}), "view")
    readable = {(group, resource) for group, resource, verbs in fewest if verbs == READ}
    shown = {(kind.resource.group, kind.resource.plural) for kind in KINDS if "dns" in kind.categories}

    assert shown == readable
    assert [kind.resource.kind for kind in KINDS if "dns-platform" not in kind.categories] == [
        "ZoneGrant",
        "ZoneHistory",
        "ZoneInventory",
    ]


def test_the_category_dns_platform_holds_only_what_the_platform_role_may_list(render: Render) -> None:
    (role,) = [one for one in of_kind(render(), "ClusterRole") if one["metadata"]["name"] == "dnsapi-platform"]
    listed = set()
    for rule in role["rules"]:
        if "list" in rule["verbs"]:
            listed.update(rule["resources"])

    assert {kind.resource.plural for kind in KINDS if "dns-platform" in kind.categories} <= listed


def test_only_the_platform_role_reads_histories_and_no_role_for_people_writes_them(render: Render) -> None:
    roles = [one for one in of_kind(render(), "ClusterRole") if re.search("tenant|platform", one["metadata"]["name"])]
    rights = {(one["metadata"]["name"], *right) for one in roles for rule in one["rules"] for right in flattened(rule)}

    for resource in ("zonehistories", "zoneinventories"):
        assert {right for right in rights if resource in right} == {("dnsapi-platform", DNS, resource, READ)}


def test_zone_grants_add_rights_only_where_they_are_enabled(render: Render) -> None:
    off, on = render({"core": {"zoneGrants": {"enabled": False}}}), render()

    assert rights(on)["core"] - rights(off)["core"] == GRANTS
    assert aggregated(on, "view") - aggregated(off, "view") == {(DNS, "zonegrants", READ)}
    assert aggregated(on, "edit") == aggregated(off, "edit")
    assert "zonegrants" not in str([*of_kind(off, "ClusterRole"), *of_kind(off, "Deployment")]).replace("-", "")


@pytest.mark.parametrize(
    ("followers", "copies"),
    [({}, True), (None, True), ({"enabled": False}, False)],
    ids=["by default", "without the value", "switched off"],
)
def test_core_may_create_record_sets_only_if_it_copies_for_followers(
    render: Render, followers: Document | None, copies: bool
) -> None:
    documents = render({"core": {"followers": followers}})

    assert CoreSettings(_cli_parse_args=arguments(documents, "core")).followers is copies
    assert EXPECTED["core"] - rights(documents)["core"] == (set() if copies else FOLLOWERS)


def test_teams_read_the_grants_of_a_core_in_another_release(render: Render) -> None:
    assert (DNS, "zonegrants", READ) in aggregated(render({"core": {"enabled": False}}), "view")


def test_admins_write_zones_where_the_platform_says_so(render: Render) -> None:
    found = aggregated(render({"rbac": {"zonesForAdmins": True}}), "admin")

    assert found == {(DNS, "recordsets", WRITE), (DNS, "zones", WRITE)}


def test_the_platform_role_is_nobodys_and_writes_no_ledger(render: Render) -> None:
    documents = render()
    role = named(documents, "ClusterRole", "dnsapi-platform")
    writable = {resource for rule in role["rules"] if "create" in rule["verbs"] for resource in rule["resources"]}

    assert not any("aggregate" in label for label in role["metadata"]["labels"])
    assert {"apiGroups": [""], "resources": ["events"], "verbs": ["list"]} in role["rules"]
    assert writable == {
        "zones",
        "recordsets",
        "zoneclasses",
        *(row.identity_plural for row in BUILT_IN),
        "dnsproviders",
        "clusterdnsproviders",
    }


def test_nobody_gets_everything_of_anything(render: Render) -> None:
    for role in of_kind(render(VALUES["everything set"]), "Role", "ClusterRole"):
        for rule in role["rules"]:
            assert "*" not in [*rule["apiGroups"], *rule["resources"], *rule["verbs"]]


def test_target_from_refuses_or_limits_each_kind_that_the_sources_may_read_for_their_own_work(render: Render) -> None:
    settings = {"source": [*KNOWN_SOURCES], "traefikEnableLegacy": True}
    sources = {"enabled": True, "managed": {"enabled": True}, "settings": settings}
    documents = render({"sources": sources, "acme": {"enabled": True}})
    readable = set()
    for role in (*of_kind(documents, "ClusterRole"), *of_kind(documents, "Role")):
        if role["metadata"]["name"].startswith("dnsapi-sources"):
            for rule in (rule for rule in role["rules"] if {"get", "list"} & {*rule["verbs"]}):
                readable |= {f"{resource}.{rule['apiGroups'][0]}".rstrip(".") for resource in rule["resources"]}

    refused = {kind for kind in readable if isinstance(parse_reference(f"{kind}/name#x"), SourceHold)}

    assert readable - refused == KINDS_OF_OWN_WORK
