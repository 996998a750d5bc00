"""The flags and variables of ExternalDNS for Google Cloud DNS."""

from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.table.rows import Row, coded

KEY_VARIABLE = "GOOGLE_APPLICATION_CREDENTIALS"
FLAGS = (
    coded("google-project", "spec.config", only="google"),
    coded("google-zone-visibility", "spec.config", only="google", remark="a managed pipeline has one visibility"),
    Row(
        "google-batch-change-interval google-batch-change-size google-request-timeout",
        SettingOutcome.NOT_NEEDED,
        "dnsapi sizes, paces and repeats its calls itself",
    ),
)
VARIABLES = (
    Row(
        KEY_VARIABLE,
        SettingOutcome.TRANSLATED,
        "the Secret of spec.credentialsRef",
        only="google",
        remark="you copy the file",
    ),
)
BITNAMI = {
    "google.batchChangeSize": "google-batch-change-size",
    "google.project": "google-project",
    "google.zoneVisibility": "google-zone-visibility",
}
OTHER_NAMES: dict[str, str] = {}
