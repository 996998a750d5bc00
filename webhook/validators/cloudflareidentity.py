"""Rules for CloudflareIdentities."""

from libdnsapi.api.providers.cloudflare.identity import ACCOUNT_ID_WORDS, CLOUDFLARE_IDENTITY_KIND
from webhook.validators.identity import IdentityRules

_RULES = IdentityRules(CLOUDFLARE_IDENTITY_KIND, {"spec.accountID": ACCOUNT_ID_WORDS})
validate_spec = _RULES.validate_spec
validate_status = _RULES.validate_status
