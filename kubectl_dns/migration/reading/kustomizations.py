"""What Kustomizations, of Kustomize or of Flux, do to manifests. Namespaces and images are applied, patches are not."""

import os
import re
from collections.abc import Iterator, Sequence
from copy import deepcopy
from dataclasses import dataclass
from pathlib import Path, PurePosixPath

from kubectl_dns.client.cluster import Document
from kubectl_dns.migration.notes import Fate, Note
from kubectl_dns.migration.reading.shapes import at, mapping, merged, nested, objects, text, texts
from kubectl_dns.migration.reading.value_files import beside
from kubectl_dns.migration.reading.workloads import container_of

_TARGETED = ("patches", "patchesJson6902")
_UNTARGETED = ("patchesStrategicMerge", "replacements", "transformers", "components")
_PLAIN = re.compile(r"[\w-]+")
"""A target's kind and name are regular expressions. Only plain words are compared."""


@dataclass(frozen=True, slots=True)
class Kustomization:
    """A kustomization.yaml, or the spec of Flux's object."""

    folder: Path
    fields: Document
    is_given: bool
    """True if the user passed it. It may then reach any file, through others that were not passed."""

    def includes(self, file: Path) -> bool:
        """Return True if it names a file, or a folder above it."""
        if path := text(self.fields, "path"):
            return f"/{PurePosixPath(path.lstrip('/'))}/" in file.as_posix()
        listed = (*texts(self.fields, "resources"), *texts(self.fields, "bases"))
        return any(file.is_relative_to(os.path.normpath(self.folder / one)) for one in listed)

    def changes(self, document: Document) -> Iterator[str]:
        """Yield the fields that may change an object's flags."""
        yield from (key for key in _UNTARGETED if self.fields.get(key))
        for key in _TARGETED:
            patches = self.fields.get(key) or []
            if not isinstance(patches, list) or any(_may_change(one, document) for one in patches):
                yield key


def _may_change(patch: object, document: Document) -> bool:
    if text(patch, "target.kind") in {"ConfigMap", "Secret"}:
        return True
    own = {"target.kind": text(document, "kind"), "target.name": text(document, "metadata.name")}
    return all(text(patch, path) == value or not _PLAIN.fullmatch(text(patch, path)) for path, value in own.items())


def find(placed: Sequence[tuple[Path, Document]]) -> list[Kustomization]:
    """Return those among the files, and those beside them."""
    given = [(file, one) for file, one in placed if one.get("kind") == "Kustomization"]
    folders = {file.parent: file for file, _ in placed}
    return [
        *(Kustomization(file.parent, mapping(one, "spec") or one, is_given=True) for file, one in given),
        *(
            Kustomization(folder, beside(file, "kustomization.yaml"), is_given=False)
            for folder, file in folders.items()
        ),
    ]


def applied(document: Document, file: Path, found: Sequence[Kustomization], namespace: str) -> Document:
    """Return an object with the namespace and image that it gets. `namespace` is the user's, and goes first."""
    own = [one.fields for one in found if one.includes(file)]
    if not own or "kind" not in document or _is_live(document):
        return document
    of_flux, others = ({text(one, key) for one in own} - {""} for key in ("targetNamespace", "namespace"))
    if len(agreed := of_flux or others) == 1 and not namespace:
        document = merged(document, nested("metadata.namespace", agreed.pop()))
    return _with_image(deepcopy(document), [image for one in own for image in objects(one, "images")])


def _with_image(document: Document, images: Sequence[Document]) -> Document:
    if (container := container_of(document)) is not None:
        name = re.sub(r"[:@][^/]*$", "", text(container, "image"))
        tagged = (one for one in images if one.get("name") == name and one.get("newTag"))
        if len(agreed := {f"{text(one, 'newName') or name}:{text(one, 'newTag')}" for one in tagged}) == 1:
            container["image"] = agreed.pop()
    return document


def warnings(document: Document, file: Path, found: Sequence[Kustomization]) -> list[Note]:
    """Return a warning if the cluster may run a workload or release with other flags than the file has."""
    keys = dict.fromkeys(key for one in found if one.is_given or one.includes(file) for key in one.changes(document))
    words = (
        f"its {', '.join(keys)} may change any flag. Pass only the output of kubectl kustomize or flux build, or "
        "translate the running Deployment"
    )
    return [Note(Fate.WIDER, "the Kustomization", words)] if keys and not _is_live(document) else []


def _is_live(document: Document) -> bool:
    return bool(at(document, "metadata.uid"))
