"""ExternalDNS at Azure: credentials, zones, and what only its file azure.json says."""

import pytest
import yaml

from e2e.emulators.azure.world import CLIENT, SECRET, SUBSCRIPTION, TENANT
from tests.kubectl_dns.commands.migrate.external_dns.installations import AZURE, Document, deployment, translated

PLACE = {"azure-subscription-id": SUBSCRIPTION, "azure-resource-group": "dns"}
APPLICATION = {"azure-tenant-id": TENANT, "azure-client-id": CLIENT}
PLAIN = ("--source=ingress", *(f"--{flag}={value}" for flag, value in PLACE.items()))


def annotated(document: Document, **annotations: str) -> Document:
    named = {f"azure.workload.identity/{name}-id": value for name, value in annotations.items()}
    document["spec"]["template"]["metadata"]["annotations"] = named
    return document


@pytest.mark.parametrize(
    ("provider", "type_"), [("azure", "azure"), ("azure-dns", "azure"), ("azure-private-dns", "azure-private-dns")]
)
def test_workload_identity_is_recognised_by_its_annotation(provider: str, type_: str) -> None:
    done = translated(annotated(deployment(f"--provider={provider}", *PLAIN), client=CLIENT, tenant=TENANT))

    assert (done.status, done.spec["type"], done.spec["config"]) == (0, type_, PLACE | APPLICATION)
    assert (done.spec["defaults"], "credentialsRef" in done.spec) == ({"ttl": 300}, False)
    assert done.values["azure"]["podLabels"] == {"azure.workload.identity/use": "true"}
    assert done.values["azure"]["settings"]["runtimeIdentityNamespaces"]
    assert ":dnsapi-azure" in done.report


def test_an_assigned_identity_is_a_managed_identity() -> None:
    done = translated(deployment("--provider=azure", *PLAIN, f"--azure-user-assigned-identity-client-id={CLIENT}"))
    assert done.spec["config"] == PLACE | {"azure-client-id": CLIENT, "azure-use-managed-identity": "true"}


def test_what_only_the_file_says_is_asked_for() -> None:
    done = translated(deployment("--provider=azure", "--source=ingress", "--azure-config-file=/etc/azure.json"))

    assert (done.status, done.out) == (1, "")
    for key in PLACE | APPLICATION:
        assert f"Add --set {key}=VALUE with" in done.report


def test_bitnamis_values_have_the_whole_file_and_its_secret_is_not_shown() -> None:
    own = {
        "cloud": "AzureUSGovernmentCloud",
        "tenantId": TENANT,
        "subscriptionId": SUBSCRIPTION,
        "resourceGroup": "dns",
    }
    values = {"provider": "azure", "azure": own | {"aadClientId": CLIENT, "aadClientSecret": SECRET}}
    done = translated(yaml.safe_dump(values), options="--chart bitnami")

    assert done.spec["config"] == PLACE | APPLICATION | {"azure-cloud": "USGovernment"}
    assert "--from-file=clientSecret=FILE" in done.report
    assert SECRET not in str(done)
    assert [words for words in ("azure.aadClientSecret", "Grant the rights") if words in done.report] == []


def test_the_zone_name_filter_finds_a_zone_above_the_domain_and_the_domain_still_limits_the_names() -> None:
    done = translated(deployment(*AZURE, "--zone-name-filter=example.com", "--domain-filter=dev.example.com"))

    assert done.spec["zoneIDFilter"] == ["/example.com", ".example.com", "/dev.example.com", ".dev.example.com"]
    assert done.spec["domainFilter"] == {"regexInclude": r"(^|\.)dev\.example\.com$"}


@pytest.mark.parametrize("setting", ["azure-cloud=AzureStackCloud", "azure-tenant-id=contoso.example"])
def test_a_value_that_no_identity_takes_is_refused(setting: str) -> None:
    done = translated(deployment(*AZURE), options=f"--set {setting}")
    assert (done.status, done.out) == (1, "")
    assert f"Add --set {setting.partition('=')[0]}=VALUE" in done.report
