"""Works out which fields of a RecordSet change, and writes only those."""

from collections.abc import Sequence
from dataclasses import dataclass
from http import HTTPStatus

from kubectl_dns.client.cluster import FIELD_MANAGER, Cluster, ClusterAnswer, collection
from kubectl_dns.creation import submission, values
from kubectl_dns.editing.selection import Request
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document
from kubectl_dns.plans import differences
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import CommandError, ExitCode, RequestError
from libdnsapi.dns import _rdata

NOTHING = "Nothing was changed."
ATTEMPTS = 5


@dataclass(frozen=True, slots=True)
class Edit:
    """A stored RecordSet, and the fields of its spec that get another value."""

    claim: Document
    fields: Document
    adjustments: Sequence[str] = ()
    """How the typed values were changed on reading."""

    @property
    def result(self) -> Document:
        """The RecordSet after the edit."""
        return {**self.claim, "spec": self.claim["spec"] | self.fields}

    def way_back(self) -> list[str]:
        """Return the arguments of `set` that restore the old fields. Empty if one of these was not set."""
        spec = self.claim["spec"]
        if not self.fields.keys() <= spec.keys():
            return []
        body = _rdata.body_field(spec["type"])
        texts = values.as_typed(spec) if body in self.fields else ()
        ttl = ["--ttl", str(spec["ttl"])] if "ttl" in self.fields else []
        namespace, name = claims.key_of(self.claim)
        return [f"rset/{name}", spec["type"], *texts, *ttl, "--namespace", namespace]


def planned(claim: Document, name: str, request: Request) -> Edit:
    """Return the edit. Values that mean the same as the stored ones are no change. Raises CommandError."""
    spec, fields, adjustments = claim["spec"], dict[str, object](), tuple[str, ...]()
    _check_editable(claim, request)
    if request.values:
        found = values.record_set(name, spec["type"], request.values)
        body, adjustments = _rdata.body_field(found.type), tuple(found.changes)
        difference = differences.values(spec, spec | {body: found.body})
        if difference.added or difference.removed or submission.problem(spec, spec):
            fields[body] = found.body
    if request.ttl:
        fields["ttl"] = values.seconds(request.ttl)
    fields = {field: value for field, value in fields.items() if value != spec.get(field)}
    if fields and (problem := submission.problem(spec | fields, spec)):
        raise CommandError(f"{name} {spec['type']}: {problem}")
    return Edit(claim, fields, adjustments if fields else ())


def _check_editable(claim: Document, request: Request) -> None:
    """Refuse values for a RecordSet that takes them from elsewhere, and a TTL for an alias that has none."""
    spec, (namespace, name) = claim["spec"], claims.key_of(claim)
    edit = f"kubectl edit recordset {name} --namespace {namespace} --field-manager={FIELD_MANAGER}"
    if request.values and (child := claims.child_of(spec, namespace)):
        message = (
            f"RecordSet {namespace}/{name} takes its {claims.record(claim, {}).followed} from Zone {'/'.join(child)}"
        )
        hint = f"To change spec.{_rdata.body_field(spec['type'])}.fromZone: {edit}"
        raise CommandError(message, hint, code=ExitCode.NO)
    if "alias" in (spec.get("options") or {}) and (request.values or "ttl" not in spec):
        message = f"RecordSet {namespace}/{name} is an alias, so it has no {'values' if request.values else 'TTL'}"
        raise CommandError(message, f"To change spec.options.alias: {edit}", code=ExitCode.NO)


def submit(cluster: Cluster, edit: Edit, *, dry_run: bool) -> Document:
    """Write an edit and return the RecordSet as stored. Raises CommandError if it is refused.

    A dry run goes first, as for a new RecordSet. One that is refused already can still be corrected.
    """
    answer = _patch(cluster, edit, "&dryRun=All")
    if claims.accepted(edit.claim) and (reasons := submission.refusals(answer)):
        raise CommandError(*reasons, NOTHING, code=ExitCode.NO)
    if not dry_run:
        answer = _patch(cluster, edit, "")
    for warning in answer.warnings:
        output.say(f"Warning: {warning}")
    return answer.document


def _patch(cluster: Cluster, edit: Edit, query: str) -> ClusterAnswer:
    """Patch the spec that was read. A new status also changes the resourceVersion, but is no reason to give up."""
    (namespace, name), read = claims.key_of(edit.claim), edit.claim["metadata"]
    path, metadata = f"{collection('recordsets', namespace)}/{name}?fieldManager={FIELD_MANAGER}{query}", read
    for _ in range(ATTEMPTS):
        patch = {"metadata": {"resourceVersion": metadata["resourceVersion"]}, "spec": edit.fields}
        try:
            return cluster.request("PATCH", path, patch, "application/merge-patch+json")
        except RequestError as error:
            if error.status != HTTPStatus.CONFLICT:
                raise submission.explained(error, NOTHING) from error
        metadata = cluster.get("recordsets", name, namespace)["metadata"]
        if any(metadata[field] != read[field] for field in ("uid", "generation")):
            break
    look = f"Look at it before you try again: kubectl get rset {name} --namespace {namespace}"
    raise CommandError(f"somebody else has just changed RecordSet {namespace}/{name}", NOTHING, look, code=ExitCode.NO)
