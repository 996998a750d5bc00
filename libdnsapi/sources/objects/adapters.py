"""Gathers the input for an object's evaluation from the caches, and passes it to the pure code of its kind."""

from collections.abc import Callable, Container, Iterable
from dataclasses import dataclass, field, replace
from datetime import datetime
from functools import partial
from typing import Any, Protocol

import orjson

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.kubernetes.selectors import LabelSelector
from libdnsapi.api.meta import KubernetesObject, ObjectKey, PartialObject
from libdnsapi.sources.objects.annotations import Annotations, spelled_out
from libdnsapi.sources.objects.claimant import Claimant, Rules, template_data
from libdnsapi.sources.objects.endpoints import SourceEvaluation, SourceHold, SourceKey, legal_hostnames
from libdnsapi.sources.objects.metadata import SourceMetadata
from libdnsapi.sources.objects.public_fields import KINDS_OF_OWN_WORK
from libdnsapi.sources.objects.readings import DEFAULT, Reading
from libdnsapi.sources.objects.size_limits import TooLargeError, limit_size
from libdnsapi.sources.objects.target_from import (
    Gone,
    Limited,
    Reference,
    Unseen,
    View,
    declared_targets,
    find_reference,
    has_same_effect,
    resolve,
)
from libdnsapi.sources.objects.targets import Targets
from libdnsapi.sources.objects.watches import Watch

type Evaluate[T: KubernetesObject] = Callable[[Claimant, T, Rules], SourceEvaluation]

SOLVER_LABEL = "acme.cert-manager.io/http01-solver"
"""The label on cert-manager's temporary Ingresses, routes and Services for an ACME HTTP-01 challenge."""
NOT_READ = SourceHold(
    "AddressesNotRead", "the object that provides the addresses cannot be read; published records are kept", quiet=True
)
LARGE_BYTES = 32 * 1024
"""An object of this size takes long enough to read that it gets special care."""
LARGE_RELATED_BYTES = 256 * 1024
"""The same for its Gateways or EndpointSlices together. Ordinary ones are larger than their objects."""


class References(Protocol):
    """Reads the objects that target-from refers to."""

    def begin(self, source: SourceKey) -> None:
        """Forget an object's references. Its next evaluation records the current ones."""

    def look(self, source: SourceKey, namespace: str, reference: Reference) -> View:
        """Return the state of the object that a reference in this namespace names."""

    def shows_all_fields(self, reference: Reference) -> bool:
        """Return True if the operator lets every team read the objects of a reference's kind."""


@dataclass(frozen=True, slots=True)
class _ReadReferences:
    """The objects that one source object and its parents refer to, as they were read before the evaluation."""

    views: dict[tuple[str, str, str], View] = field(default_factory=dict)
    granted_kinds: set[str] = field(default_factory=set)

    def begin(self, source: SourceKey) -> None:
        del source

    def look(self, source: SourceKey, namespace: str, reference: Reference) -> View:
        del source
        return self.views.get(_locate(namespace, reference), Unseen.NOT_SYNCED)

    def shows_all_fields(self, reference: Reference) -> bool:
        return reference.kind_name in self.granted_kinds


def _locate(namespace: str, reference: Reference) -> tuple[str, str, str]:
    return reference.kind_name, reference.namespace or namespace, reference.name


class Claimants:
    """Builds the evaluation input that all kinds of source objects share, such as annotations and annotated targets."""

    def __init__(self, references: References, rules: Rules, filters: tuple[LabelSelector, LabelSelector]) -> None:
        """Objects the naming rules, and the label and annotation filters for source objects."""
        self.rules = rules
        self._references = references
        self._labels, self._annotations = filters
        self._takes_solvers = any(term.key == SOLVER_LABEL for term in self._labels.match_expressions)

    def admits(self, source: KubernetesObject) -> bool:
        """Return True if an object passes the filters and is not being deleted."""
        meta = source.metadata
        return not meta.deleting and self._labels.matches(meta.labels) and self._annotations.matches(meta.annotations)

    def skips_solver(self, source: KubernetesObject) -> bool:
        """Return True for a challenge solver of cert-manager, unless the label filter mentions their label."""
        return source.metadata.labels.get(SOLVER_LABEL) == "true" and not self._takes_solvers

    def claimant(
        self,
        key: SourceKey,
        source: KubernetesObject,
        raw: bytes | None,
        *,
        lapsed: Container[SourceHold],
        legacy_ingress: bool = False,
        reading: Reading = DEFAULT,
    ) -> Claimant:
        """Return a source object's evaluation input that all kinds share. This resolves the object's references."""
        written = source.metadata.annotations
        annotations = Annotations({name: spelled_out(name, text) for name, text in written.items()})
        document = template_data(key.kind, source, orjson.loads(raw)) if self._templated and raw else {}
        return Claimant(
            key=key,
            annotations=annotations,
            created=source.metadata.creation_timestamp,
            declared=self.declared(key, annotations, key.namespace, legacy_ingress=legacy_ingress),
            reading=reading,
            document=document,
            lapsed=lapsed,
            ignored=legal_hostnames(annotations.items("hostname"))[0] if self.rules.ignore_hostname_annotation else (),
            metadata=SourceMetadata.read(source.metadata.labels, source.metadata.annotations),
        )

    def declared(
        self, key: SourceKey, annotations: Annotations, namespace: str, *, legacy_ingress: bool = False
    ) -> Targets | SourceHold | None:
        """Return the targets from annotations. References without a namespace use `namespace`."""
        return declared_targets(
            annotations,
            lambda reference: self._look(key, namespace, reference),
            namespace=namespace,
            legacy_ingress=legacy_ingress,
        )

    def begin(self, key: SourceKey) -> None:
        """Begin an evaluation. Afterwards only the references that it uses stay watched."""
        self._references.begin(key)

    def detach(self, key: SourceKey, objects: Iterable[KubernetesObject], *, legacy_ingress: bool = False) -> Claimants:
        """Read the references of a source object and its parents now. Return a copy for it which reads no cache."""
        read = _ReadReferences()
        for found in objects:
            annotations = Annotations(found.metadata.annotations)
            reference = find_reference(annotations, legacy_ingress=legacy_ingress)
            if annotations.items("target") or not isinstance(reference, Reference):
                continue
            namespace = found.metadata.namespace
            read.views[_locate(namespace, reference)] = self._references.look(key, namespace, reference)
            if self._references.shows_all_fields(reference):
                read.granted_kinds.add(reference.kind_name)
        return Claimants(read, self.rules, (self._labels, self._annotations))

    def _look(self, key: SourceKey, namespace: str, reference: Reference) -> View:
        """Return the object of a reference, as far as an annotation in this namespace may see it."""
        view = self._references.look(key, namespace, reference)
        if not isinstance(view, dict | Gone) or reference.kind_name not in KINDS_OF_OWN_WORK:
            return view
        if reference.namespace in ("", namespace) and reference.kind_name != "nodes":
            return view
        # The plugin cannot read the operator's grants, so they are looked up only if they matter.
        limited = Limited(view)
        if has_same_effect(resolve(reference, limited, namespace), resolve(reference, view, namespace)):
            return limited
        return view if self._references.shows_all_fields(reference) else limited

    @property
    def _templated(self) -> bool:
        return self.rules.fqdn_template is not None


@dataclass(frozen=True)
class Parents[T: KubernetesObject]:
    """The Gateways of one object, as they were read from the caches. Their annotations can give the targets.

    `evaluate` reads no cache, except through the `Claimants` that it gets.
    """

    objects: tuple[KubernetesObject, ...]
    evaluate: Callable[[Claimants, Claimant, T, Rules], SourceEvaluation]


type Detach[T: KubernetesObject] = Callable[[T], Evaluate[T] | Parents[T]]


class Adapter[T: KubernetesObject]:
    """One kind of source."""

    def __init__(  # noqa: PLR0913 — what only some kinds have, by keyword
        self,
        watch: Watch[T],
        claimants: Claimants,
        evaluate: Evaluate[T],
        needs: tuple[Watch[Any], ...] = (),
        *,
        legacy_ingress: bool = False,
        detach: Detach[T] | None = None,
        count_related_bytes: Callable[[T], int] | None = None,
    ) -> None:
        """Set up one kind of source. No object is evaluated before the kinds in `needs` are completely listed.

        With `legacy_ingress`, the annotation `ingress` provides targets. `detach` reads all that one object needs from
        the caches, and returns an `evaluate` for it that can run in a thread, with the object's parents if it has any.
        `count_related_bytes` returns the size of what `detach` would read.
        """
        self.kind = watch.kind.kind
        self.watched = watch.kind
        self._watch = watch
        self._claimants = claimants
        self._evaluate = evaluate
        self._detach = detach
        self._count_related_bytes = count_related_bytes
        self._needs = needs
        self._legacy_ingress = legacy_ingress
        self._large_heads: dict[ObjectKey, tuple[int, PartialObject]] = {}
        """The hash and the metadata of large objects. Each of their names and Events asks for the metadata."""

    @property
    def watch_seen(self) -> bool:
        """True if this kind and the kinds that it needs are completely listed."""
        return self._watch.seen and self._is_ready()

    @property
    def installed_at(self) -> datetime | None:
        """When the last CRD of this kind and the kinds that it needs was created. None if they have none."""
        return max(filter(None, (watch.installed_at for watch in (self._watch, *self._needs))), default=None)

    async def confirm_installed(self) -> None:
        """Raise ConflictError if the CRD of this kind, or of one that it needs, was deleted unnoticed."""
        for watch in (self._watch, *self._needs):
            await watch.confirm_installed()

    def _is_ready(self) -> bool:
        return all(watch.seen for watch in self._needs)

    def find(self, key: ObjectKey) -> PartialObject | None:
        """Return the metadata of a cached object, even if it does not fit its model."""
        raw = self._watch.raw(key)
        known_hash, head = self._large_heads.pop(key, (None, None))
        if raw is None:
            return None
        if head is None or known_hash != hash(raw):
            head = PartialObject.model_validate_json(raw)
        if len(raw) >= LARGE_BYTES:
            self._large_heads[key] = hash(raw), head
        return head

    def evaluate(self, key: ObjectKey, *, lapsed: Container[SourceHold]) -> SourceEvaluation | None:
        """Return an object's evaluation, or None if it does not exist or is filtered out.

        `lapsed` are holds whose grace time is over.
        """
        return self._prepare(key, lapsed, None)()

    def is_long_work(self, key: ObjectKey) -> bool:
        """Return True if an object or those that it needs are large, and it can be evaluated in a thread."""
        if self._detach is None:
            return False
        if self._watch.count_bytes([key]) >= LARGE_BYTES:
            return True
        if self._count_related_bytes is None or self._watch.store is None:
            return False
        found = self._watch.store.fitting(key)
        return found is not None and self._count_related_bytes(found) >= LARGE_RELATED_BYTES

    def prepare(self, key: ObjectKey, *, lapsed: Container[SourceHold]) -> Callable[[], SourceEvaluation | None]:
        """Read all that an object needs, and return the rest of `evaluate`. Only for one that `is_long_work`."""
        return self._prepare(key, lapsed, self._detach)

    def _prepare(
        self, key: ObjectKey, lapsed: Container[SourceHold], detach: Detach[T] | None
    ) -> Callable[[], SourceEvaluation | None]:
        source = SourceKey(self.kind, *key)
        self._claimants.begin(source)
        found = self._watch.get(key)
        if found is None or not self._claimants.admits(found):
            return lambda: None
        if not self._is_ready():
            return lambda: SourceEvaluation(source, hold=NOT_READ)

        claimants = self._claimants
        evaluate = self._evaluate
        if detach is not None:
            detached = detach(found)
            parents = detached.objects if isinstance(detached, Parents) else ()
            claimants = claimants.detach(source, (found, *parents), legacy_ingress=self._legacy_ingress)
            evaluate = partial(detached.evaluate, claimants) if isinstance(detached, Parents) else detached
        return partial(self._read_variants, found, self._watch.raw(key), claimants, evaluate, lapsed)

    def _read_variants(
        self, found: T, raw: bytes | None, claimants: Claimants, evaluate: Evaluate[T], lapsed: Container[SourceHold]
    ) -> SourceEvaluation:
        source = SourceKey(self.kind, *found.key)

        def read(reading: Reading) -> SourceEvaluation:
            claimant = claimants.claimant(
                source, found, raw, lapsed=lapsed, legacy_ingress=self._legacy_ingress, reading=reading
            )
            try:
                evaluation = limit_size(evaluate(claimant, found, claimants.rules))
            except TooLargeError as error:
                evaluation = SourceEvaluation(source, hold=error.hold, findings=error.findings)
            return replace(evaluation, metadata=claimant.metadata)

        if claimants.skips_solver(found):
            asked = read(DEFAULT)
            return SourceEvaluation(source, metadata=asked.metadata).omitting(asked.names, Difference.ACME_SOLVERS)
        evaluation = read(DEFAULT)
        variants = tuple((reading, read(reading)) for reading in evaluation.varies_for)
        return replace(evaluation, variants=variants) if variants else evaluation
