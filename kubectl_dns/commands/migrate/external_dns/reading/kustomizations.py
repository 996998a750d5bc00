"""What Kustomizations, of Kustomize or of Flux, do to manifests. Namespaces and images are applied, patches are not."""

import re
from collections.abc import Iterable, Iterator, Sequence
from copy import deepcopy
from pathlib import Path

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.notes import Fate, Note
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


class Kustomizations:
    """The Kustomizations in the user's files, in their folders, and elsewhere in their Git checkouts."""

    def __init__(self, placed: Sequence[tuple[Path, Document]]) -> None:
        roots = {file: checkout_of(file) for file, one in placed if "kind" in one and not _is_live(one)}
        stored = {root: list(in_checkout(root)) if root else [] for root in set(roots.values())}
        self._text = str([one for _, one in placed])
        self._given = [_read(file, one) for file, one in placed if one.get("kind") == "Kustomization"]
        near = {file: _beside(file) for file in roots}
        known = [*self._given, *_readable(one for some in near.values() for one in some)]
        self._near = {file: [one for one in known if one.names(file)] for file in roots}
        self._stored = {file: list(including(file, _readable(stored[root]))) for file, root in roots.items()}
        self._unreadable = {
            file: {one.path: one for one in (*near[file], *stored[root]) if isinstance(one, Unreadable)}
            for file, root in roots.items()
        }

    def applied(self, document: Document, file: Path, namespace: str) -> Document:
        """Return an object with the namespace and image that it gets. `namespace` is the user's, and goes first."""
        if "kind" not in document or _is_live(document):
            return document
        own = [one.fields for one in self._near[file]]
        of_flux, others = ({text(one, key) for one in own} - {""} for key in ("targetNamespace", "namespace"))
        syncing = (one for one in self._stored[file] if one.is_flux)  # the path ./ may be that of another repository
        stored = {text(one.fields, "targetNamespace") if one.names(file) else "" for one in syncing}
        is_clear = len(stored) == 1 and re.fullmatch(r"[a-z0-9-]+", min(stored))
        if len(agreed := of_flux or (stored if is_clear else others)) == 1 and not namespace:
            document = merged(document, nested("metadata.namespace", agreed.pop()))
        return _with_image(document, own)

    def notes(self, document: Document, file: Path) -> Iterator[Note]:
        """Yield notes on the Kustomizations that include a file, with a warning if they may change its flags."""
        if _is_live(document):
            return
        root = checkout_of(file) or file.parent
        for path, unreadable in self._unreadable[file].items():
            yield skipped(path, may_matter=unreadable.may_include(file, root))
        found = [*self._near[file], *self._stored[file]]
        if names := dict.fromkeys(_shown(one, root) for one in found):
            yield Note(Fate.REMARK, "Kustomizations", f"in {root}, these include the file: {', '.join(names)}")
        changes: dict[str, set[str]] = {}
        for one in (*self._given, *found):  # a given one may reach any file, through others that were not passed
            keys = changes.setdefault(_shown(one, root), set())
            keys.update(Patched(document, root, self._text).changes(one.fields, one.folder))
            keys.update(["images"] if one in found and _with_image(document, [one.fields]) != document else [])
        if named := [f"{name} ({', '.join(sorted(keys))})" for name, keys in changes.items() if keys]:
            yield Note(Fate.WIDER, "the Kustomization", f"{', '.join(named)} may change any flag. {_RENDER}")


def _beside(file: Path) -> list[Kustomization | Unreadable]:
    return [one for name in FILES for one in in_file(file.with_name(name), file.parent)] if file.is_file() else []


def _readable(found: Iterable[Kustomization | Unreadable]) -> list[Kustomization]:
    return [one for one in found if isinstance(one, Kustomization)]


def _read(file: Path, document: Document) -> Kustomization:
    return Kustomization.of(file, document, checkout_of(file) or file.parent)


def _shown(one: Kustomization, root: Path) -> str:
    return str(one.file.relative_to(root) if one.file.is_relative_to(root) else one.file)


def _with_image(document: Document, found: Sequence[Document]) -> Document:
    images = [image for one in found for image in objects(one, "images")]
    if images and (container := container_of(document := deepcopy(document))) is not None:
        name = re.sub(r"[:@][^/]*$", "", text(container, "image"))
        tagged = (one for one in images if one.get("name") == name and one.get("newTag"))
        if len(agreed := {f"{text(one, 'newName') or name}:{text(one, 'newTag')}" for one in tagged}) == 1:
            container["image"] = agreed.pop()
    return document


def _is_live(document: Document) -> bool:
    return bool(at(document, "metadata.uid"))
