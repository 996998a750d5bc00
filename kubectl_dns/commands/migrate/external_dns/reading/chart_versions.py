"""How the versions of the charts differ. The facts are those of their Git histories."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.installation import Version, version_of
from kubectl_dns.commands.migrate.external_dns.notes import Note, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, merged, nested
from kubectl_dns.commands.migrate.external_dns.request import BITNAMI, OFFICIAL

_TAGS: dict[Version, str] = {
    (1, 2, 0): "v0.9.0",
    (1, 3, 0): "v0.10.0",
    (1, 4, 0): "v0.10.1",
    (1, 7, 0): "v0.10.2",
    (1, 9, 0): "v0.11.0",
    (1, 10, 0): "v0.12.0",
    (1, 11, 0): "v0.12.2",
    (1, 12, 0): "v0.13.1",
    (1, 12, 1): "v0.13.2",
    (1, 12, 2): "v0.13.4",
    (1, 13, 0): "v0.13.5",
    (1, 13, 1): "v0.13.6",
    (1, 14, 0): "v0.14.0",
    (1, 14, 4): "v0.14.1",
    (1, 14, 5): "v0.14.2",
    (1, 15, 0): "v0.15.0",
    (1, 15, 1): "v0.15.1",
    (1, 16, 0): "v0.16.1",
    (1, 17, 0): "v0.17.0",
    (1, 18, 0): "v0.18.0",
    (1, 19, 0): "v0.19.0",
    (1, 20, 0): "v0.20.0",
    (1, 21, 0): "v0.21.0",
    (1, 22, 0): "v0.22.0",
    (1, 23, 0): "v0.23.0",
    (1, 24, 0): "v0.24.0",
}
"""The default image tag, from each version on."""
NEWEST: dict[str, Version] = {OFFICIAL: (1, 24, 0), BITNAMI: (9, 0, 4)}
"""The newest version of each chart that the tables describe."""
_SINCE = {
    "namespaced": (1, 12, 2),
    "excludeDomains": (1, 14, 5),
    "labelFilter": (1, 15, 1),
    "managedRecordTypes": (1, 15, 1),
    "gatewayNamespace": (1, 18, 0),
    "annotationFilter": (1, 19, 0),
    "annotationPrefix": (1, 20, 0),
    "enableGatewayListenerSets": (1, 21, 0),
    "namespaceOverride": (1, 21, 0),
    "sourceNamespace": (1, 21, 0),
    "eventsEmit": (1, 24, 0),
    "fqdnTemplates": (1, 24, 0),
}
"""The first version that reads a value."""
_BITNAMI: dict[Version, Version] = {(6, 20, 4): (0, 13, 4), (9, 0, 4): (0, 18, 0)}
"""The newest ExternalDNS of Bitnami's chart, up to each version. Between two rows, no flag changed its meaning."""


def convert_values(values: Document, version: Version, notes: list[Note]) -> Document:
    """Convert the Helm values for this chart version to values with the same effect in the newest chart."""
    if not min(_TAGS) <= version <= NEWEST[OFFICIAL]:
        return values

    values = dict(values)
    for key, first in _SINCE.items():
        if version < first and values.get(key):
            del values[key]
            words = "this version of the chart does not read it, so ExternalDNS never got it, and it is not translated"
            notes.append(Note(SettingOutcome.UNSUPPORTED, f"values {key}", words))

    if not at(values, "image.tag"):
        last_change = max(since for since in _TAGS if since <= version)
        values = merged(values, nested("image.tag", _TAGS[last_change]))

    if version < (1, 15) and at(values, "provider.webhook"):  # http-webhook was then the port of the protocol
        for probe in ("livenessProbe", "readinessProbe"):
            path = f"provider.webhook.{probe}.httpGet.port"
            if at(values, path) in (None, "http-webhook"):
                values = merged(values, nested(path, 8888))
    return values


def of_bitnami(version: Version) -> Version:
    """Return a version of ExternalDNS that behaves like the one in this version of Bitnami's chart."""
    return next((found for last, found in _BITNAMI.items() if () < version <= last), ())


def at_least(version: Version) -> Version:
    """Return the minimum ExternalDNS version of a chart that is newer than all known charts, or () for any other."""
    if version <= NEWEST[OFFICIAL]:
        return ()
    last_known = version_of(f":{_TAGS[max(_TAGS)]}")
    if version[:2] == NEWEST[OFFICIAL][:2]:
        return last_known
    # Since 1.14, each minor version of the chart has had the next minor version of ExternalDNS.
    return (last_known[0], last_known[1] + 1, 0)
