"""The chart of a provider: the files in `chart/`, with each `@name@` filled in."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

from libdnsapi import __version__
from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.provider_table import BUILT_IN
from tools.providers import instances
from tools.providers.package import ProviderPackage
from tools.providers.values import comment, group_lines, setting_lines, setting_schemas

TEMPLATE = Path(__file__).parent / "chart"
INSTANCE_TEMPLATE = Path(__file__).parent / "instance_chart"
"""For a provider with instances, its files are added to those of `chart/` or replace them."""
_NO_SECRETS = (
    "{{ if not .Values.settings.secretNamespaces }}"
    "{{ if not .Chart.IsRoot }}{{ .Chart.Name }}.{{ end }}settings.secretNamespaces is empty, so the controller "
    "refuses every identity that uses a Secret. Set it to the namespaces of your identities{{ end }}"
)
_COMMENTS = {
    "serviceAccount.annotations": ("Annotations of the service account.", 2),
    "resources": ("CPU and memory. The need grows with the number of RecordSets.", 0),
}
"""The common values that take a hint: their description and indentation."""


def chart_files(package: ProviderPackage, origin: str) -> dict[str, str]:
    """Return the files by their path in the chart. `origin` is the sentence that says where they come from."""
    fillings = _fillings(package)
    found = {}
    for folder in (TEMPLATE, INSTANCE_TEMPLATE) if package.row.has_instances else (TEMPLATE,):
        for file in sorted(path for path in folder.rglob("*") if path.is_file()):
            header = f"{{{{- /* {origin} */ -}}}}\n" if file.parent.name == "templates" else f"# {origin}\n"
            text = re.sub(r"@([\w.]+)@", lambda name: fillings[name[1]], file.read_text())
            found[file.relative_to(folder).as_posix()] = header + text
    return found


def _fillings(package: ProviderPackage) -> dict[str, str]:
    row, packaging, identities = package.row, package.packaging, package.controller.identities
    known = {"enabled", *_COMMENTS, *(f"settings.{name}" for name in setting_schemas(package))}
    if unknown := sorted(packaging.hints.keys() - known):
        names = ", ".join(sorted(known))
        raise ValueError(
            f"packaging.yaml of {row.name} has a hint for {unknown[0]}, but only these values take one: {names}"
        )
    reads_secrets = identities.model.secret_name is not Identity.secret_name
    comments = {
        path: comment(text, packaging.hints.get(path, ""), indent=indent) for path, (text, indent) in _COMMENTS.items()
    }
    controller_name = package.settings.model_fields["controller_name"].default
    pods = {
        "controllerName": f'{{{{ .Values.settings.controllerName | default "{controller_name}" }}}}',
        "healthPort": "8080",
        "warning": packaging.warning or (_NO_SECRETS if reads_secrets else ""),
    }
    return (
        comments
        | (instances.fillings(row) if row.has_instances else pods)
        | {
            "name": row.name,
            "partOf": " Part of the chart dnsapi, and installable alone." if row in BUILT_IN else "",
            "version": __version__,
            "service": packaging.service or row.title,
            "controller": package.controller_title,
            "group": identities.resource.group,
            "identities": identities.resource.plural,
            "argsTemplate": _choose_args_template(package),
            "extraRights": "".join(_extra_rights(package)),
            "metadataServers": _metadata_servers(package),
            "nextStep": packaging.next_step or f"an identity ({row.identity_kind}), a ZoneClass and a Zone",
            "groups": "".join(f"{line}\n" for line in group_lines(package)),
            "settings": "\n".join(setting_lines(package)),
        }
    )


def _choose_args_template(package: ProviderPackage) -> str:
    """Return the named template with the controller's options. No chart leaves its own role open to all."""
    option = package.settings.model_fields.get("runtime_identity_namespaces")
    is_open = option is not None and "*" in option.default
    return "dnsapi.providerArgsWithOwnRole" if is_open else "dnsapi.providerArgs"


def _metadata_servers(package: ProviderPackage) -> str:
    """Return a further entry for the dict of "dnsapi.workload", or ""."""
    servers = {str(network): ports for network, ports in package.packaging.metadata_servers.items()}
    return f' "metadataServers" (fromJson `{json.dumps(servers)}`)' if servers else ""


def _extra_rights(package: ProviderPackage) -> Iterator[str]:
    for right in (*package.row.extra_rights, *package.packaging.rights):
        yield f"- apiGroups: {json.dumps([right.group])}\n"
        yield f"  resources: {json.dumps(right.resources)}\n  verbs: {json.dumps(right.verbs)}\n"
