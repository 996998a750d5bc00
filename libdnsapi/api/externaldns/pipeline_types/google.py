"""The settings in `spec.config` for a pipeline of the type `google`."""

from libdnsapi.api.externaldns.pipeline_types.settings import PipelineType, Setting
from libdnsapi.api.providers.google.identity import (
    PROJECT_PATTERN,
    PROJECT_WORDS,
    SERVICE_ACCOUNT_PATTERN,
    SERVICE_ACCOUNT_WORDS,
)

PROJECT, VISIBILITY, IMPERSONATE = "google-project", "google-zone-visibility", "google-impersonate-service-account"
KEY_FILE = "key.json"

TYPES = {
    "google": PipelineType(
        settings={
            IMPERSONATE: Setting(SERVICE_ACCOUNT_PATTERN, SERVICE_ACCOUNT_WORDS),
            PROJECT: Setting(PROJECT_PATTERN, PROJECT_WORDS, is_required=True, names_account=True),
            VISIBILITY: Setting("public|private", "must be public or private", is_of_identity=False),
        },
        secret_key=KEY_FILE,
        has_runtime=True,
        visibility_key=VISIBILITY,
        zone_ids=(("managedZoneID",), ("managedZone",)),
    )
}
