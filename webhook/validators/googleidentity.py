"""Rules for GoogleIdentities."""

from libdnsapi.api.providers.google.identity import GOOGLE_IDENTITY_KIND, PROJECT_WORDS, SERVICE_ACCOUNT_WORDS
from webhook.validators.identity import IdentityRules

_WORDS = {"spec.projectID": PROJECT_WORDS, "spec.impersonate.serviceAccount": SERVICE_ACCOUNT_WORDS}
_RULES = IdentityRules(GOOGLE_IDENTITY_KIND, _WORDS)
validate_spec = _RULES.validate_spec
validate_status = _RULES.validate_status
