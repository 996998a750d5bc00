"""What Kustomizations, of Kustomize or of Flux, do to manifests. Namespaces and images are applied, patches are not."""

import re
from collections.abc import Iterable, Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass
from pathlib import Path

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.notes import Note, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.overlays import (
    Kustomization,
    Unreadable,
    in_checkout,
    in_file,
    including,
)
from kubectl_dns.commands.migrate.external_dns.reading.patches import FILES, Patched
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, merged, nested, objects, text
from kubectl_dns.commands.migrate.external_dns.reading.value_files import checkout_of, skipped
from kubectl_dns.commands.migrate.external_dns.reading.workloads import container_of

_RENDER = "Pass only the output of kubectl kustomize or flux build, or translate the running Deployment"


@dataclass(frozen=True, slots=True)
class _Overlays:
    """The Kustomizations that concern one file."""

    near: list[Kustomization]
    """Those that list it or a folder above it, among the user's files and beside them."""
    stored: list[Kustomization]
    """Those of its Git checkout that include it."""
    unreadable: dict[Path, Unreadable]


class Kustomizations:
    """The Kustomizations in the user's files, in their folders, and elsewhere in their Git checkouts."""

    def __init__(self, placed: Sequence[tuple[Path, Document]]) -> None:
        roots = {file: checkout_of(file) for file, document in placed if _is_manifest(document)}
        checkouts = {root: list(in_checkout(root)) if root else [] for root in set(roots.values())}
        self._text = str([document for _, document in placed])
        self._given = [_read(file, document) for file, document in placed if document.get("kind") == "Kustomization"]

        beside = {file: _beside(file) for file in roots}
        known = list(self._given)
        for found in beside.values():
            known += _readable(found)

        self._overlays: dict[Path, _Overlays] = {}
        for file, root in roots.items():
            self._overlays[file] = _Overlays(
                near=[kustomization for kustomization in known if kustomization.names(file)],
                stored=list(including(file, _readable(checkouts[root]))),
                unreadable=_index_unreadable([*beside[file], *checkouts[root]]),
            )

    def applied(self, document: Document, file: Path, namespace: str) -> Document:
        """Return an object with the namespace and image that it gets. `namespace` is the user's, and goes first."""
        if not _is_manifest(document):
            return document
        overlays = self._overlays[file]
        namespaces = _list_namespaces(overlays, file)
        if len(namespaces) == 1 and not namespace:
            document = merged(document, nested("metadata.namespace", namespaces.pop()))
        return _with_image(document, [kustomization.fields for kustomization in overlays.near])

    def notes(self, document: Document, file: Path) -> Iterator[Note]:
        """Yield notes on the Kustomizations that include a file, with a warning if they may change its flags."""
        if _is_live(document):
            return
        root = checkout_of(file) or file.parent
        overlays = self._overlays[file]
        for path, unreadable in overlays.unreadable.items():
            yield skipped(path, may_matter=unreadable.may_include(file, root))
        found = [*overlays.near, *overlays.stored]
        if names := dict.fromkeys(_shown(kustomization, root) for kustomization in found):
            yield Note(
                SettingOutcome.REMARK, "Kustomizations", f"in {root}, these include the file: {', '.join(names)}"
            )

        changes: dict[str, set[str]] = {}
        # A given one may reach any file, through others that were not passed.
        for kustomization in (*self._given, *found):
            keys = changes.setdefault(_shown(kustomization, root), set())
            keys.update(Patched(document, root, self._text).changes(kustomization.fields, kustomization.folder))
            if kustomization in found and _with_image(document, [kustomization.fields]) != document:
                keys.add("images")
        if named := [f"{name} ({', '.join(sorted(keys))})" for name, keys in changes.items() if keys]:
            yield Note(SettingOutcome.WIDER, "the Kustomization", f"{', '.join(named)} may change any flag. {_RENDER}")


def _list_namespaces(overlays: _Overlays, file: Path) -> set[str]:
    """Return the namespaces that Kustomizations give the objects of a file. Those of Flux go first."""
    of_flux = {text(near.fields, "targetNamespace") for near in overlays.near} - {""}
    of_kustomize = {text(near.fields, "namespace") for near in overlays.near} - {""}
    in_git = set()
    for stored in overlays.stored:
        if stored.is_flux:  # the path ./ may be that of another repository
            in_git.add(text(stored.fields, "targetNamespace") if stored.names(file) else "")

    if of_flux:
        return of_flux
    if len(in_git) == 1 and re.fullmatch(r"[a-z0-9-]+", min(in_git)):
        return in_git
    return of_kustomize


def _beside(file: Path) -> list[Kustomization | Unreadable]:
    found: list[Kustomization | Unreadable] = []
    if file.is_file():
        for name in FILES:
            found += in_file(file.with_name(name), file.parent)
    return found


def _index_unreadable(found: Iterable[Kustomization | Unreadable]) -> dict[Path, Unreadable]:
    return {entry.path: entry for entry in found if isinstance(entry, Unreadable)}


def _readable(found: Iterable[Kustomization | Unreadable]) -> list[Kustomization]:
    return [entry for entry in found if isinstance(entry, Kustomization)]


def _read(file: Path, document: Document) -> Kustomization:
    return Kustomization.read(file, document, checkout_of(file) or file.parent)


def _shown(kustomization: Kustomization, root: Path) -> str:
    file = kustomization.file
    return str(file.relative_to(root) if file.is_relative_to(root) else file)


def _with_image(document: Document, found: Sequence[Document]) -> Document:
    images: list[Document] = []
    for fields in found:
        images += objects(fields, "images")
    if not images:
        return document
    document = deepcopy(document)
    container = container_of(document)
    if container is None:
        return document

    name = re.sub(r"[:@][^/]*$", "", text(container, "image"))
    tagged = [image for image in images if image.get("name") == name and image.get("newTag")]
    replacements = {f"{text(image, 'newName') or name}:{text(image, 'newTag')}" for image in tagged}
    if len(replacements) == 1:
        container["image"] = replacements.pop()
    return document


def _is_manifest(document: Document) -> bool:
    return "kind" in document and not _is_live(document)


def _is_live(document: Document) -> bool:
    return bool(at(document, "metadata.uid"))
