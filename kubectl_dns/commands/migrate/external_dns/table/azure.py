"""The flags and variables of ExternalDNS's two providers for Azure."""

from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.table.rows import Row, Takes, coded

NOTHING, ONE, MANY = Takes
_OF_FILE = "not a flag of ExternalDNS; it stands for {} of azure.json"

FLAGS = (
    coded("azure-subscription-id", "spec.config", only="azure"),
    coded("azure-resource-group", "spec.config", only="azure"),
    coded("azure-user-assigned-identity-client-id", "spec.config", only="azure", remark="with a managed identity"),
    coded("zone-name-filter", "spec.zoneIDFilter", MANY, "azure"),
    coded("azure-tenant-id", "spec.config", only="azure", remark=_OF_FILE.format("tenantId")),
    coded("azure-client-id", "spec.config", only="azure", remark=_OF_FILE.format("aadClientId")),
    coded("azure-cloud", "spec.config", only="azure", remark=_OF_FILE.format("cloud")),
    coded(
        "azure-use-managed-identity", "spec.config", NOTHING, "azure", _OF_FILE.format("useManagedIdentityExtension")
    ),
    coded("azure-use-workload-identity", "azure", NOTHING, "azure", _OF_FILE.format("useWorkloadIdentityExtension")),
    Row(
        "azure-config-file",
        SettingOutcome.NOT_NEEDED,
        "its ids are read if its Secret is known; otherwise the report asks for them",
    ),
    Row(
        "azure-activedirectory-authority-host",
        SettingOutcome.UNSUPPORTED,
        "dnsapi knows the hosts of the three clouds. Add --set azure-cloud=USGovernment or China",
        only="azure",
    ),
    Row(
        "azure-maxretries-count azure-zones-cache-duration",
        SettingOutcome.NOT_NEEDED,
        "dnsapi sizes, paces and repeats its calls itself",
    ),
)
VARIABLES = (
    Row("AZURE_TENANT_ID AZURE_CLIENT_ID", SettingOutcome.TRANSLATED, "spec.config", only="azure"),
    Row(
        "AZURE_AUTHORITY_HOST AZURE_FEDERATED_TOKEN_FILE AZURE_SDK_MAX_RETRIES",
        SettingOutcome.NOT_NEEDED,
        "the controller gets its own token, and chooses its endpoints",
    ),
)
_IN_BOTH = {
    "aadClientId": "azure-client-id",
    "cloud": "azure-cloud",
    "resourceGroup": "azure-resource-group",
    "subscriptionId": "azure-subscription-id",
    "tenantId": "azure-tenant-id",
    "useManagedIdentityExtension": "azure-use-managed-identity",
    "userAssignedIdentityID": "azure-user-assigned-identity-client-id",
    "useWorkloadIdentityExtension": "azure-use-workload-identity",
}
IN_FILE = {**_IN_BOTH, "activeDirectoryAuthorityHost": "azure-activedirectory-authority-host"}
"""The flag for each member of azure.json."""
BITNAMI = {f"azure.{key}": flag for key, flag in _IN_BOTH.items()}
OTHER_NAMES = {"azure-dns": "azure"}
