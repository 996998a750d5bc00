"""Rules for AzureIdentities."""

from libdnsapi.api.providers.azure.identity import AZURE_IDENTITY_KIND
from libdnsapi.api.providers.azure.resources import GROUP_WORDS, GUID_WORDS
from webhook.validators.identity import IdentityRules

_WORDS = {f"spec.{name}ID": GUID_WORDS for name in ("tenant", "subscription", "client")}
_RULES = IdentityRules(AZURE_IDENTITY_KIND, _WORDS | {"spec.resourceGroup": GROUP_WORDS})
validate_spec = _RULES.validate_spec
validate_status = _RULES.validate_status
