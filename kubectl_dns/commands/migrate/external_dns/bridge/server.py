"""Turns the container of ExternalDNS into a server for its built-in provider. Pure."""

import re
from collections.abc import Iterator, Mapping

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns import flags
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import Given
from kubectl_dns.commands.migrate.external_dns.installation import version_of
from kubectl_dns.commands.migrate.external_dns.notes import Note, SettingOutcome, variable
from kubectl_dns.commands.migrate.external_dns.reading.shapes import objects, text, texts
from kubectl_dns.commands.migrate.external_dns.table.bridge import SERVED
from kubectl_dns.commands.migrate.external_dns.versions import TAG

HEALTH_PORT = 7979
FIRST_VERSION = (0, 14)
"""The first version with `--webhook-server`."""
_SERVER = (
    "--webhook-server",
    "--source=fake",  # a source is required; this one needs no cluster, and `empty` works only from 0.22
    "--policy=sync",  # required from 0.22, and without effect in a server
    "--webhook-provider-write-timeout=2m",  # the default of 10 s would cut off the list of a large zone
    f"--metrics-address=:{HEALTH_PORT}",
)
_FILTERS = ("domain-filter", "exclude-domains", "regex-domain-filter", "regex-domain-exclusion")
"""Flags that choose the provider's zones, and the pipeline's names too."""
_FOR_PROVIDERS = ("zone-id-filter", "tls-ca", "tls-client-cert", "tls-client-cert-key", "log-format", "log-level")
_OFF = {"dry-run": "--no-dry-run", "provider-cache-time": "--provider-cache-time=0s"}
"""Flags that must be off. They are written only if they were set, because older versions lack some."""
_COPIED = "the provider's container in bridge.instances"
_NO_TOKEN = "The provider's container gets no token of the cluster"  # noqa: S105 — words about a token
_CAUTIONS = {
    "alibabacloud": f"{_NO_TOKEN}. Use an access key or the role of the node",
    "oci": f"{_NO_TOKEN}, so useWorkloadIdentity does not work. Use an API key or the instance principal",
    "ovh": "it caches records until the zone's serial changes, and that cannot be turned off",
    "pihole": "it stores no TXT records, so there are no markers. Replace takeOver by `adoption: Matching`",
}


def container(draft: Draft, given: Mapping[str, Given]) -> Document | None:
    """Return the container with only the flags and variables that the provider uses."""
    found = draft.installation
    provider = draft.get_value("provider")
    if found.gap:
        draft.revise("provider", SettingOutcome.REFUSED, found.gap)
        return None
    kept = [name for name in given if _is_kept(name, provider, given)]
    arguments = [*_SERVER, f"--provider={provider}", *(word for name, word in _OFF.items() if name in given)]
    dropped = {flags.variable_of(name) for name in given if name not in kept} - found.referenced
    variables = [entry for entry in objects(found.container, "env") if text(entry, "name") not in dropped]
    _report(draft, given, kept)
    return {
        **found.container,
        "image": _image(draft),
        "command": [word for word in texts(found.container, "command")[:1] if word.endswith("external-dns")],
        "args": [*arguments, *_arguments(draft, kept)],
        "env": variables,
        **{key: {"httpGet": {"path": "/healthz", "port": HEALTH_PORT}} for key in ("livenessProbe", "readinessProbe")},
        "startupProbe": None,
    }


def _is_kept(name: str, provider: str, given: Mapping[str, Given]) -> bool:
    if name == "txt-owner-id":  # CoreDNS stores it in each record, and lists only those
        return "coredns-strictly-owned" in given
    is_own = name.startswith(SERVED[provider]) and not name.endswith("-cache-duration")
    return is_own or name in _FILTERS or name in _FOR_PROVIDERS


def _arguments(draft: Draft, kept: list[str]) -> Iterator[str]:
    """Yield the flags as they were written, so that `$(NAME)` still stands for a secret. Variables stay variables."""
    changed = draft.request.flags
    written = [pair for pair in flags.arguments_of(draft.installation.words, []) if pair[0] not in changed]
    written += [(name, value) for name in changed for value in changed[name]]
    for name, value in written:
        if name in kept and value:  # ExternalDNS takes no value after a switch
            yield {"true": f"--{name}", "false": f"--no-{name}"}.get(value, f"--{name}={value}")


def _report(draft: Draft, given: Mapping[str, Given], kept: list[str]) -> None:
    found = draft.installation
    provider = draft.get_value("provider")
    copied = [given[name].subject for name in kept if name not in {*_FILTERS, "txt-owner-id"}]
    copied += [name for name in found.variables if flags.flag_of(name, found) is None]
    caches = [flag.subject for name, flag in given.items() if name.endswith("-cache-duration")]
    draft.notes = [
        note for note in draft.notes if note.subject not in {*copied, *caches} or note.outcome is SettingOutcome.REFUSED
    ]
    draft.notes += [Note(SettingOutcome.TRANSLATED, subject, _COPIED) for subject in copied]
    draft.notes += [
        Note(SettingOutcome.NOT_NEEDED, subject, "dnsapi must read what the provider has now") for subject in caches
    ]
    draft.revise("provider", SettingOutcome.TRANSLATED, f"spec.type webhook; ExternalDNS itself is {_COPIED}")
    if provider in _CAUTIONS:
        draft.note(SettingOutcome.REMARK, f"the provider {provider}", _CAUTIONS[provider])


def _image(draft: Draft) -> str:
    image = text(draft.installation.container, "image")
    tag = draft.request.variable(TAG)
    repository = re.sub(r"(:[^/@]*)?(@.*)?$", "", image, count=1)
    image = f"{repository}:{tag}" if tag else image
    version = version_of(image)
    advice = "Add --var IMAGE_TAG=TAG with a version that has this provider"
    if image == repository:
        draft.note(
            SettingOutcome.REFUSED,
            "the image",
            f"its tag is not known here. {advice}, such as the one that runs",
            variable(TAG),
        )
    elif not version:
        draft.note(SettingOutcome.REMARK, "the image", "must be ExternalDNS v0.14.0 or later")
    elif version < FIRST_VERSION:
        draft.note(
            SettingOutcome.REFUSED,
            "the image",
            f"ExternalDNS can serve a provider only from v0.14.0. {advice}",
            variable(TAG),
        )
    return image
