"""Builds the Deployment that the chart would render from Helm values. Only the parts that affect DNS are built."""

import re
from collections.abc import Iterator
from dataclasses import replace

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.installation import OF_POD, Installation, Version, version_of
from kubectl_dns.commands.migrate.external_dns.notes import Note, Option, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading import bitnami, chart_versions, official
from kubectl_dns.commands.migrate.external_dns.reading.charts import BITNAMI_DEFAULTS, CHARTS, OFFICIAL_WITHOUT_FLAG
from kubectl_dns.commands.migrate.external_dns.reading.object_finder import ObjectFinder
from kubectl_dns.commands.migrate.external_dns.reading.origins import CHART_FILE, Origin
from kubectl_dns.commands.migrate.external_dns.reading.shapes import as_text, at, mapping, objects, text, texts
from kubectl_dns.commands.migrate.external_dns.reading.workloads import read_installation
from kubectl_dns.commands.migrate.external_dns.request import BITNAMI, OFFICIAL, Request
from kubectl_dns.commands.migrate.external_dns.table.bridge import SERVED
from kubectl_dns.terminal.errors import CommandError

NAME = "external-dns"
_RENDER = "Pass the output of helm template, or translate the running Deployment"
_SCIENTIFIC = 1_000_000
"""Helm writes numbers of this size or more in scientific notation, such as 1e+06."""
_QUOTED_TEMPLATE = re.compile(r'\{\{ *(?:`([^`]*)`|"([^"]*)") *\}\}')


def unwrapped(values: Document) -> Document:
    """Return the values of ExternalDNS, also from those of a chart that depends on it."""
    inner = next((values[key] for key in (NAME, "externalDns", "externaldns") if key in values), None)
    return inner if isinstance(inner, dict) else values


def are_values(document: Document) -> bool:
    """Return True if a document is not a Kubernetes object and has a key that one of the charts reads."""
    keys = unwrapped(document).keys()
    return "kind" not in document and any(keys & chart.keys for chart in CHARTS.values())


def detected(values: Document) -> str:
    """Return which ExternalDNS chart these Helm values are for, or "" if a wrong guess would change their meaning."""
    official = CHARTS[OFFICIAL].keys
    other = CHARTS[BITNAMI].keys
    if isinstance(values.get("provider"), dict):
        return OFFICIAL
    if "bitnami" in str(values.get("image")):
        return BITNAMI
    is_official = bool(values.keys() & official - other)
    is_bitnami = bool(values.keys() & other - official)
    if is_official != is_bitnami:
        return OFFICIAL if is_official else BITNAMI
    if not is_official and text(values, "provider") in SERVED.keys() & values.keys():
        return BITNAMI
    return "" if is_official or text(values, "provider") in BITNAMI_DEFAULTS else OFFICIAL


def from_values(given: Document, origin: Origin, release: str, finder: ObjectFinder, request: Request) -> Installation:
    """Return the installation of a release in the namespace of the request."""
    values = unwrapped(given)
    notes = list(_chart_notes(origin) if values is given else _parent_notes(origin))
    if values is not given:  # the parent chart's own version says nothing about ExternalDNS
        origin = origin.dependencies[0] if len(set(origin.dependencies)) == 1 else Origin()
    if not (chart := request.chart or origin.chart or detected(values)):
        words = "fit both charts of ExternalDNS, which read them differently. Add --chart official or --chart bitnami"
        notes.append(Note(SettingOutcome.REFUSED, "these values", words, (Option("--chart", "<OFFICIAL_OR_BITNAMI>"),)))
    version = origin.version if chart == OFFICIAL else ()
    values = chart_versions.convert_values(values, version, notes)
    found = _render_installation(values, chart or OFFICIAL, release, finder, request)
    tag = text(values, "image.tag")
    default = chart_versions.of_bitnami(origin.version) if chart == BITNAMI else chart_versions.at_least(version)
    found.version = found.version or (version_of(f":{tag}") if tag else default)
    found.notes += _report_values(values, chart or OFFICIAL, origin.version)
    found.notes += notes
    return found


def _chart_notes(origin: Origin) -> Iterator[Note]:
    if origin.is_folder and not origin.chart:
        yield Note(SettingOutcome.WIDER, "the chart", f"has its own templates, which may set any flag. {_RENDER}")
    elif origin.is_folder or origin.name not in {"", NAME}:
        words = "is read as a copy of ExternalDNS's chart. If it was changed, translate the running Deployment"
        yield Note(SettingOutcome.REMARK, "the chart", words)


def _parent_notes(origin: Origin) -> Iterator[Note]:
    if origin.dependencies:
        yield Note(SettingOutcome.REMARK, "the chart and its version", f"are read from the parent chart's {CHART_FILE}")
    if not origin.has_defaults:
        words = "may set any flag in its own values.yaml. Translate the running Deployment"
        yield Note(SettingOutcome.WIDER, "the parent chart", words)
    if len(origin.dependencies) > 1:
        yield Note(
            SettingOutcome.NARROWER,
            "the parent chart",
            f"has ExternalDNS several times, and only one is read. {_RENDER}",
        )


def _render_installation(
    values: Document, chart: str, release: str, finder: ObjectFinder, request: Request
) -> Installation:
    name = _name_workload(values, release)
    namespace = text(values, "namespaceOverride") or request.namespace
    provider = text(values, "provider.name" if isinstance(values.get("provider"), dict) else "provider")

    arguments = _render_arguments(values, chart, provider, namespace)
    container = {"name": NAME, "args": arguments, "volumeMounts": objects(values, "extraVolumeMounts")}
    if chart == BITNAMI:
        container |= bitnami.container(values, name, provider or "aws")
        sidecars = objects(values, "sidecars")
        volumes = bitnami.volumes(values)
        secrets = []
        kind = "DaemonSet" if values.get("useDaemonset") else "Deployment"
    else:
        container |= official.container(values)
        sidecars = official.sidecars(values, provider)
        volumes = official.volumes(values, name)
        secrets = official.secrets(values, name)
        kind = "Deployment"

    pod = {
        "metadata": {"annotations": mapping(values, "podAnnotations") | mapping(values, "serviceAccount.annotations")},
        "spec": {
            "serviceAccountName": text(values, "serviceAccount.name") or name,
            "containers": [container, *sidecars],
            "volumes": volumes,
            **{key: values[key] for key in OF_POD if key in values},
        },
    }
    workload = {"kind": kind, "metadata": {"name": name, "namespace": namespace}, "spec": {"template": pod}}
    found = read_installation(workload, container, replace(finder, documents=[*secrets, *finder.documents]), request)

    # In Bitnami's chart, `args` replaces all arguments of the chart.
    if not (chart == BITNAMI and values.get("args")):
        found.defaults = _defaults(values, chart, provider)
    if chart == BITNAMI:
        found.gap = bitnami.GAP
    return found


def _name_workload(values: Document, release: str) -> str:
    chart_name = text(values, "nameOverride") or NAME
    default = release if chart_name in release else f"{release}-{chart_name}"
    return text(values, "fullnameOverride") or default[:63].rstrip("-")


def _render_arguments(values: Document, chart: str, provider: str, namespace: str) -> list[str]:
    arguments = [f"--provider={provider}"] if provider else []
    arguments += _flags(values, chart)
    arguments += _extra(values, chart)

    is_namespaced = values.get("namespaced" if chart == OFFICIAL else "watchReleaseNamespace")
    if not is_namespaced:
        return arguments
    chosen = text(values, "sourceNamespace") if chart == OFFICIAL else ""
    watched = chosen or namespace or "$(RELEASE_NAMESPACE)"
    others = [argument for argument in arguments if not argument.startswith("--namespace=")]
    return [*others, f"--namespace={watched}"]


def _defaults(values: Document, chart: str, provider: str) -> dict[str, list[str]]:
    defaults = {**CHARTS[chart].defaults, **(BITNAMI_DEFAULTS.get(provider, {}) if chart == BITNAMI else {})}
    replaced = {flag for path, flag in CHARTS[chart].flags.items() if at(values, path) is not None}
    if "rfc2136-tsig-keyname" in defaults and at(values, "rfc2136.tsigKeyname") == "":
        defaults["rfc2136-insecure"] = ["true"]
    return {flag: given for flag, given in defaults.items() if flag not in replaced}


def _flags(values: Document, chart: str) -> Iterator[str]:
    for path, flag in CHARTS[chart].flags.items():
        value = at(values, path)
        if flag == "ignore-hostname-annotation" and not values.get("fqdnTemplates"):
            continue  # the chart passes it only beside a template
        yield from (f"--{flag}={word}" for word in _words(value, path) if word)


def _extra(values: Document, chart: str) -> Iterator[str]:
    extra = values.get("extraArgs")
    if not isinstance(extra, dict):
        yield from (_QUOTED_TEMPLATE.sub(r"\1\2", word) for word in texts(values, "extraArgs"))
        return
    for flag, value in extra.items():
        if value is None or (chart == BITNAMI and not value):  # Bitnami's chart switches a flag on for false, too
            yield f"--{flag}"
        else:
            words = _words(value, f"extraArgs.{flag}")
            yield from (f"--{flag}=" + _QUOTED_TEMPLATE.sub(r"\1\2", word) for word in words)


def _words(value: object, path: str) -> list[str]:
    if path == "txtOwnerId" and isinstance(value, int | float) and value >= _SCIENTIFIC:
        message = f"{path} is a large number without quotes, which Helm may have written as 1.2e+11"
        raise CommandError(message, "Translate the running Deployment, or quote the id exactly as it is written there.")
    return [as_text(item, path) for item in (value if isinstance(value, list) else [value])]


def _report_values(values: Document, chart: str, version: Version) -> Iterator[Note]:
    """Yield which chart the values were read for, and which of them give no flag."""
    words = f"read as those of {CHARTS[chart].title}, with its defaults; --chart chooses another"
    yield Note(SettingOutcome.REMARK, "values", words)
    yield from _report_unread_keys(values, chart, version)

    if chart == OFFICIAL and not version and values.get("fqdnTemplates"):
        words = "the chart reads this since 1.24.0. If yours is older, add --set fqdn-template="
        yield Note(SettingOutcome.REMARK, "values fqdnTemplates", words)
    if at(values, "provider.webhook") and at(values, "provider.name") != official.WEBHOOK:
        yield Note(
            SettingOutcome.NOT_NEEDED, "values provider.webhook", "the chart reads them only for the provider webhook"
        )
    if chart == BITNAMI:
        if unknown := list(bitnami.unknown(values)):
            yield Note(SettingOutcome.UNSUPPORTED, f"values {', '.join(unknown)}", "not known here, and not translated")


def _report_unread_keys(values: Document, chart: str, version: Version) -> Iterator[Note]:
    """Yield the keys that give no flag. A chart that is newer than the tables may read any key that they lack."""
    own = CHARTS[chart]
    other = CHARTS[BITNAMI if chart == OFFICIAL else OFFICIAL]
    newest = chart_versions.NEWEST[chart]
    newest_text = ".".join(map(str, newest))
    read = own.keys | {"fullnameOverride", "nameOverride", "image"}

    unknown = []
    foreign = []
    unneeded = []
    for key in values:
        if key in read:
            continue
        if chart == OFFICIAL and version > newest and key not in OFFICIAL_WITHOUT_FLAG:
            unknown.append(key)
        elif key in other.keys:
            foreign.append(key)
        else:
            unneeded.append(key)

    if unknown:
        words = f"not known here: the chart is newer than {newest_text}, and may turn this into a flag. {_RENDER}"
        yield Note(SettingOutcome.WIDER, f"values {', '.join(unknown)}", words)

    is_known_version = () < version <= newest
    if foreign:
        words = f"only {other.title} reads this, so ExternalDNS never got it, and it is not translated"
        if not is_known_version:
            words = f"only {other.title} reads this, and {own.title} up to {newest_text} does not. It is not translated"
        yield Note(SettingOutcome.UNSUPPORTED, f"values {', '.join(foreign)}", words)
    if unneeded:
        words = "the chart turns them into no flag that dnsapi could use"
        if not is_known_version:
            words += f", as of its version {newest_text}"
        yield Note(SettingOutcome.NOT_NEEDED, f"values {', '.join(unneeded)}", words)
