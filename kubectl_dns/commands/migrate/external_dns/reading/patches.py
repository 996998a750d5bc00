"""Decides whether a Kustomization may change a workload's or release's flags. Unreadable parts count as changes."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path
from textwrap import indent

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.reading.parsing import parsed
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, objects, text
from kubectl_dns.commands.migrate.external_dns.reading.value_files import documents_of, inside
from kubectl_dns.readers.expansion import Expansion
from kubectl_dns.terminal.errors import CommandError

FILES = ("kustomization.yaml", "kustomization.yml")
_KEYS = ("patches", "patchesJson6902", "patchesStrategicMerge", "replacements", "transformers", "components")
_GENERATORS = {"configMapGenerator": "ConfigMap", "secretGenerator": "Secret"}
_REFERENCED = {"ConfigMap", "HelmChart", "OCIRepository", "Secret", "ServiceAccount"}
_ROLLOUT = re.compile(
    r"/spec/(?:chart/spec/sourceRef/namespace|dependsOn|driftDetection|install|interval|maxHistory|rollback|test"
    r"|timeout|uninstall|upgrade)(?:/.*)?"
)
"""Fields of a HelmRelease that many repositories patch for all releases, and that set no value."""
_PLAIN = re.compile(r"[\w-]+")
"""A target's kind and name are regular expressions. Only plain words are compared."""


@dataclass(frozen=True, slots=True)
class Patched:
    """An object, and the folder in which patches and components may be read."""

    document: Document
    root: Path
    given: str
    """The text of the user's files. The object may depend on whatever they name."""
    components: dict[Path, bool] = field(default_factory=dict)
    """For each Kustomize component, whether it may change the object."""

    def changes(self, fields: Document, folder: Path) -> Iterator[str]:
        """Yield the fields of a Kustomization that may change the object's flags."""
        for key in (*_KEYS, *_GENERATORS):
            entries = fields.get(key) or []
            if not isinstance(entries, list) or any(self._may_change(key, entry, folder) for entry in entries):
                yield key

    def _may_change(self, key: str, entry: object, folder: Path) -> bool:
        if key == "components":
            return self._has_changes(inside(self.root, f"{folder}/{entry}/{FILES[0]}"))
        try:
            if key in _GENERATORS:
                is_overlay = text(entry, "behavior") in {"merge", "replace"}
                return is_overlay and self._fits(_GENERATORS[key], text(entry, "name"))
            if _is_about_rollout(entry):
                return False
            targets = [] if key == "transformers" else self._targets(entry, folder)
        except CommandError:
            return True
        return not targets or any(self._fits(*target) for target in targets)

    def _has_changes(self, file: Path | None) -> bool:
        if file and file not in self.components:
            self.components[file] = True  # also ends a cycle
            self.components[file] = all(any(self.changes(fields, file.parent)) for fields in documents_of(file))
        return file is None or self.components[file]

    def _targets(self, entry: object, folder: Path) -> list[tuple[str, str]]:
        """Return the kinds and names that a patch or replacement selects."""
        selectors = [target.get("select") for target in objects(entry, "targets")] or [at(entry, "target")]
        if any(selectors):
            return [(text(selector, "kind"), text(selector, "name")) for selector in selectors]
        file = inside(self.root, f"{folder}/{text(entry, 'path') or entry}")
        found = documents_of(file) or parsed(text(entry, "patch"), "patch", Expansion())
        return [(text(patch, "kind"), text(patch, "metadata.name")) for patch in found]

    def _fits(self, kind: str, name: str) -> bool:
        if kind in _REFERENCED:
            return name in self.given or not _PLAIN.fullmatch(name)
        pairs = ((kind, text(self.document, "kind")), (name, text(self.document, "metadata.name")))
        return all(wanted == own or not _PLAIN.fullmatch(wanted) for wanted, own in pairs)


def _is_about_rollout(entry: object) -> bool:
    """Return True for an inline patch that only says how Flux installs a release."""
    if text(entry, "target.kind") != "HelmRelease":
        return False
    found = parsed("patch:\n" + indent(text(entry, "patch"), " "), "patch", Expansion())[0]  # it may be a list
    if isinstance(found["patch"], list):
        paths = [
            text(operation, key)
            for operation in objects(found, "patch")
            for key in ("path", "from")
            if key in operation
        ]
    else:
        paths = [f"/spec/{key}" for key in mapping(found, "patch.spec")]
    return bool(paths) and all(map(_ROLLOUT.fullmatch, paths))
