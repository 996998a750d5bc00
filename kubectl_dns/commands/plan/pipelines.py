"""Finds the pipelines that manifests create, change or delete."""

from dataclasses import dataclass

from kubectl_dns.client.cluster import Cluster, Document
from kubectl_dns.objects import reading
from kubectl_dns.objects.models import Stored
from kubectl_dns.objects.pipelines import ClusterDNSProvider, DNSProvider
from kubectl_dns.shared.plans import other_kinds
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange
from kubectl_dns.shared.plans.manifests import InputResource, ManifestKey, Manifests, spec_of
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api.externaldns import dnsprovider
from libdnsapi.api.externaldns.dnsprovider import PipelineSpec
from libdnsapi.sources.pipelines.chosen_zones import PipelineObject

_MODELS: dict[str, type[Stored]] = {"DNSProvider": DNSProvider, "ClusterDNSProvider": ClusterDNSProvider}


@dataclass(frozen=True, slots=True)
class PipelineChange:
    """A pipeline that differs, or may."""

    key: ManifestKey
    before: Document | None
    after: Document | None
    is_known: bool = True
    """False if neither the cluster nor the old manifests tell what it is today."""
    problems: tuple[str, ...] = ()
    """Why the server would refuse it. It then stays as it is."""

    @property
    def resource(self) -> InputResource:
        """The group and the plural of its kind."""
        resource = _MODELS[self.key.kind].resource
        return InputResource(resource.group, resource.plural)

    @property
    def title(self) -> str:
        """Its kind and name."""
        name = str(self.key.object_key) if self.key.name else self.key.namespace
        return f"{self.key.kind} {name}"

    @property
    def discovers_zones(self) -> bool:
        """True if it will look for its zones at the DNS provider. It must have no problems."""
        return self.after is not None and PipelineSpec.model_validate(spec_of(self.after)).is_managed

    def describe(self) -> str:
        """Say in one sentence what happens to it."""
        if self.after is None:
            return f"{self.title} is deleted."
        if not self.is_known:
            return f"{self.title} may be new or changed."
        return f"{self.title} is new." if self.before is None else f"{self.title} changes."

    def refuse(self) -> PlannedChange:
        """Return the line of a pipeline that has problems."""
        action = PlannedAction.CREATE if self.before is None else PlannedAction.CHANGE
        return PlannedChange(action, self.key).refused(*self.problems)


def list_pipelines(manifests: Manifests) -> dict[ManifestKey, Document]:
    """Return the pipelines among manifests."""
    return {key: document for key, document in manifests.unplanned.items() if key.kind in _MODELS}


def read_pipelines(manifests: Manifests) -> list[PipelineObject]:
    """Return the valid pipelines among manifests, as the sources would read them. The others are refused."""
    valid = []
    for key, document in list_pipelines(manifests).items():
        if other_kinds.problems(document, None):
            continue
        placed = {"metadata": {"namespace": key.namespace, "name": key.name}, "spec": spec_of(document)}
        model = dnsprovider.DNSProvider if key.namespace else dnsprovider.ClusterDNSProvider
        valid.append(model.model_validate(placed))
    return valid


def find_changes(cluster: Cluster | None, new: Manifests, old: Manifests, prune: str = "") -> list[PipelineChange]:
    """Return each pipeline that differs, or may. The old manifests stand in for one that cannot be read."""
    reader = SourceReader(cluster) if cluster else None
    given = list_pipelines(new)
    earlier = list_pipelines(old)
    labelled = _list_labelled(cluster, prune) if cluster and prune else []

    changes = []
    for key in dict.fromkeys([*given, *earlier, *labelled]):
        resource = _MODELS[key.kind].resource
        stored = reader.named_object(resource.group, resource.plural, key.object_key) if reader else None
        before = earlier.get(key) if stored is None else next(iter(stored), None)
        after = given.get(key)
        if _is_same(before, after):
            continue

        # Without a cluster, the check of all other kinds reports the problems.
        problems = []
        if cluster and after is not None:
            problems = other_kinds.problems(after, spec_of(before) if stored and before else None)
        is_known = stored is not None or key in earlier
        changes.append(PipelineChange(key, before, after, is_known, tuple(problems)))
    return changes


def _is_same(before: Document | None, after: Document | None) -> bool:
    if before is None or after is None:
        return before is after
    return spec_of(before) == spec_of(after)


def _list_labelled(cluster: Cluster, selector: str) -> list[ManifestKey]:
    keys: list[ManifestKey] = []
    for kind, model in _MODELS.items():
        try:
            listed = reading.list_objects(cluster, model, selector=selector)
        except RequestError as error:
            if error.status not in {FORBIDDEN, NOT_FOUND}:
                raise
            continue
        keys += [ManifestKey(kind, *pipeline.key) for pipeline in listed]
    return keys
