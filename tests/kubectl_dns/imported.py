"""Runs `kubectl dns import` on a text."""

import json
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.kubectl_dns.calls import called

Key = tuple[str, str]
_GIVEN = {"zoneRef", "provider", "adoption", "name", "type"}


@dataclass(frozen=True)
class Imported:
    """The answer in JSON. Names are relative to the zone."""

    status: int
    said: str
    answer: dict[str, Any]

    @property
    def manifests(self) -> list[dict[str, Any]]:
        return list(self.answer["recordSets"])

    @property
    def specs(self) -> dict[Key, dict[str, Any]]:
        found = (one["spec"] for one in self.manifests)
        return {(one["name"], one["type"]): {key: one[key] for key in one if key not in _GIVEN} for one in found}

    @property
    def left(self) -> dict[Key, str]:
        return self._reasons("left")

    @property
    def changed(self) -> dict[Key, str]:
        return self._reasons("changed")

    def _reasons(self, field: str) -> dict[Key, str]:
        domain = self.answer["domain"]
        names = [one["name"].removesuffix(f".{domain}") if one["name"] != domain else "@" for one in self.answer[field]]
        return {(name, one["type"]): one["reason"] for name, one in zip(names, self.answer[field], strict=True)}


def imported(folder: Path, content: object, *options: object, name: str = "example.com.yaml") -> Imported:
    """Import a text, or other content as JSON."""
    (folder / name).write_text(content if isinstance(content, str) else json.dumps(content))
    done = called("import", folder / name, "--zone=dns/z", "-ojson", *options)
    return Imported(done.status, done.err, json.loads(done.out))


def state(*resources: dict[str, Any]) -> dict[str, Any]:
    """Return what `terraform show -json` prints."""
    return {"terraform_version": "1.9.0", "values": {"root_module": {"resources": resources}}}
