"""Replaces `${NAME}` in files, as a Kustomization of Flux does."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.reading.object_finder import ObjectFinder
from kubectl_dns.commands.migrate.external_dns.reading.shapes import as_text, mapping, objects, text
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.inputs.limits import SUBSTITUTED_CHARACTERS
from kubectl_dns.terminal.errors import CommandError

_VARIABLE = re.compile(r"\$\{([A-Za-z_]\w*)(?::?[-=][^{}]{0,200})?\}")
"""Matches a variable. Its default is not used, because a Kustomization outside these files may set it."""


def variables(finder: ObjectFinder, request: Request) -> dict[str, str]:
    """Return the variables of `--var`, and those on which the Kustomizations among the files agree."""
    found: dict[str, set[str]] = {}
    for kustomization in finder.of_kind("Kustomization"):
        own: dict[str, str] = {}
        for source in objects(kustomization, "spec.postBuild.substituteFrom"):
            own |= (
                finder.data(text(source, "kind"), text(source, "name"), text(kustomization, "metadata.namespace")) or {}
            )
        own |= {
            key: as_text(value, "substitute")
            for key, value in mapping(kustomization, "spec.postBuild.substitute").items()
        }
        for name, value in own.items():
            found.setdefault(name, set()).add(value)
    agreed = {name: value for name, (value, *others) in found.items() if not others and not value.startswith("ENC[")}
    return agreed | {name: given[-1] for name, given in request.variables.items()}


def substituted(documents: Sequence[Document], known: Mapping[str, str]) -> list[Document]:
    """Replace `${NAME}` in all texts. An unknown variable stays."""
    if known and sum(len(known.get(name, "")) for name in _VARIABLE.findall(str(documents))) > SUBSTITUTED_CHARACTERS:
        raise CommandError(f"variables add more than {SUBSTITUTED_CHARACTERS:,} characters")
    return [_replaced(document, known) if known else document for document in documents]


def _replaced(value: Any, known: Mapping[str, str]) -> Any:  # noqa: ANN401 — whatever a file has
    if isinstance(value, dict):
        return {key: _replaced(member, known) for key, member in value.items()}
    if isinstance(value, list):
        return [_replaced(item, known) for item in value]
    return _VARIABLE.sub(lambda match: known.get(match[1]) or match[0], value) if isinstance(value, str) else value
