"""Applies an example, waits until it is Programmed, and reads it back from its provider."""

import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from e2e.claims import DNS, is_true, summary
from e2e.kube import Document, Kube, load_documents
from e2e.polling import eventually
from e2e.protection import unprotect
from e2e.stack.layout import ROOT
from e2e.watching import follow, waiting
from libdnsapi.api.provider_table import BUILT_IN

QUICKSTART = ROOT / "examples" / "quickstart"
WITHIN_SECONDS = 180.0
_CLAIMS = ("Zone", "RecordSet")
_POLL_SECONDS = 0.05

Key = tuple[str, str, str]
Say = Callable[[str], None]
Answer = tuple[str, tuple[str, ...]]
"""A claim's DNS name and its values at the provider. The values of a Zone are its name servers."""


@dataclass(frozen=True)
class Row:
    """One claim: its DNS name and type, and its values at the provider."""

    name: str
    type: str
    values: tuple[str, ...]


@dataclass(frozen=True)
class Result:
    """The result of an example. `missing` names the claims that the provider does not have."""

    rows: tuple[Row, ...]
    missing: tuple[str, ...]
    seconds: float


class DemoError(RuntimeError):
    """An example or a demo went wrong. The message says how."""


def read_as_written(folder: Path = QUICKSTART) -> list[Document]:
    """Return the example's manifests in the order of their files."""
    return [one for file in sorted(folder.glob("*.yaml")) for one in load_documents(file.read_text())]


def documents(folder: Path = QUICKSTART) -> list[Document]:
    """Return the example's manifests, with Delete where a class says Retain, because tests share their emulators."""
    manifests = read_as_written(folder)
    for manifest in manifests:
        parameters = manifest["spec"]["parameters"] if manifest["kind"] == "ZoneClass" else {}
        if "zoneDeletionPolicy" in parameters:
            parameters["zoneDeletionPolicy"] = "Delete"
    return manifests


def open_to_all(zone_class: Document) -> Document:
    """Return an example's class for Zones of any namespace, since tests make their own."""
    return zone_class | {"spec": zone_class["spec"] | {"allowedZones": {"namespaces": {"from": "All"}}}}


def publish(kube: Kube, manifests: list[Document], read: Callable[[Document], Answer | None]) -> Result:
    """Apply manifests, wait until they are Programmed, and read each claim back. Raises DemoError.

    `read` returns None for a claim that the provider cannot show.
    """
    applied, programmed = apply_and_wait(kube, manifests)
    rows = []
    for claim in (_get(kube, one) for kind in _CLAIMS for one in manifests if one["kind"] == kind):
        if answer := read(claim):
            name, values = answer
            type_ = "zone" if claim["kind"] == "Zone" else claim["spec"]["type"]
            rows.append(Row(name, type_, values))
    return Result(
        rows=tuple(row for row in rows if row.values),
        missing=tuple(f"{row.name} {row.type}" for row in rows if not row.values),
        seconds=max(programmed.values()) - min(applied.values()),
    )


def remove(kube: Kube, manifests: list[Document], say: Say) -> None:
    """Delete what an earlier run left, the pipeline first and records before the zone, and wait until it is gone."""
    left = [one for one in reversed(manifests) if kube.find(*_address(one))]
    if not left:
        return
    say("removing the example that an earlier run left")
    unprotect(kube, *left)
    for kinds in (
        ("ClusterDNSProvider",),
        ("RecordSet",),
        ("Zone",),
        ("ZoneClass", *(provider.identity_kind for provider in BUILT_IN)),
        ("Namespace",),
    ):
        some = [one for one in left if one["kind"] in kinds]
        for one in some:
            kube.delete(*_address(one))
        for one in some:
            eventually(partial(_gone, kube, one), within=WITHIN_SECONDS, what=f"the end of {_key(one)}")


def _gone(kube: Kube, document: Document) -> bool:
    return kube.find(*_address(document)) is None


@waiting()
def apply_and_wait(kube: Kube, manifests: list[Document]) -> tuple[dict[Key, float], dict[Key, float]]:
    """Return when each claim was applied, and when it became Programmed. Raises DemoError."""
    applied: dict[Key, float] = {}
    for one in manifests:
        applied[_key(one)] = time.monotonic()
        kube.apply(one, manager="quickstart")
    claims = {_key(one) for one in manifests if one["kind"] in _CLAIMS}
    programmed: dict[Key, float] = {}
    deadline = time.monotonic() + WITHIN_SECONDS
    while claims - programmed.keys():
        seen = [one for kind in _CLAIMS for one in _list(kube, kind) if _key(one) in claims]
        now = time.monotonic()
        programmed |= {_key(one): now for one in seen if is_true(one, "Programmed") and _key(one) not in programmed}
        if now > deadline:
            raise DemoError("not Programmed in time:\n" + "\n".join(f"  {summary(one)}" for one in seen))
        follow()
        time.sleep(_POLL_SECONDS)
    return {key: applied[key] for key in claims}, programmed


def _list(kube: Kube, kind: str) -> list[Document]:
    return [one | {"kind": kind} for one in kube.list(DNS, kind)]


def _get(kube: Kube, document: Document) -> Document:
    return kube.get(*_address(document))


def _address(document: Document) -> tuple[str, str, str, str]:
    metadata = document["metadata"]
    return document["apiVersion"], document["kind"], metadata.get("namespace", ""), metadata["name"]


def _key(document: Document) -> Key:
    return _address(document)[1:]
