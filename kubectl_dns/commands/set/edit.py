"""Works out which fields of a RecordSet change, and writes only those."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from http import HTTPStatus

from kubectl_dns.client.cluster import FIELD_MANAGER, Cluster, ClusterAnswer, collection
from kubectl_dns.commands.set.selection import Request
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document
from kubectl_dns.readers.found import Found
from kubectl_dns.shared.edits import combination, harms, neighbours, progress, submission, values, writers
from kubectl_dns.shared.edits.results import OvertakenError, WriteOptions
from kubectl_dns.shared.plans import differences
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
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
    combined: combination.Combination | None = None
    """The result of --add or --remove."""

    @property
    def result(self) -> Document:
        """The RecordSet after the edit."""
        return {**self.claim, "spec": self.claim["spec"] | self.fields}

    def spell_way_back(self, request: Request) -> str:
        """Return the command that restores the old fields, or "" if one of these was not set."""
        spec, (namespace, name) = self.claim["spec"], claims.key_of(self.claim)
        if not self.fields or not self.fields.keys() <= spec.keys():
            return ""
        texts = values.as_typed(spec) if _rdata.body_field(spec["type"]) in self.fields else []
        ttl, opposite = str(spec["ttl"]) if "ttl" in self.fields else "", {}
        if self.combined and self.combined.changed:
            texts = values.spell(spec["type"], self.combined.changed)
            opposite = {"remove" if request.mode == "add" else "add": True}
        return spell_dns("set", f"rset/{name}", spec["type"], *texts, **opposite, ttl=ttl, namespace=namespace)


def planned(claim: Document, name: str, request: Request) -> Edit:
    """Return the edit. Values that mean the same as the stored ones are no change. Raises CommandError."""
    spec, fields, adjustments = claim["spec"], dict[str, object](), tuple[str, ...]()
    _check_editable(claim, request)
    combined = None
    if request.values:
        found = values.record_set(name, spec["type"], request.values)
        body, adjustments = _rdata.body_field(found.type), tuple(found.changes)
        if request.mode != "replace":
            combined = _combine(claim, found, request)
            found = replace(found, body=_rdata.TYPES[found.type].body(combined.values))
        difference = differences.values(spec, spec | {body: found.body})
        if difference.added or difference.removed or submission.problem(spec, spec):
            fields[body] = found.body
    if request.ttl:
        fields["ttl"] = values.seconds(request.ttl)
    fields = {field: value for field, value in fields.items() if value != spec.get(field)}
    if fields and (problem := submission.problem(spec | fields, spec)):
        raise CommandError(f"{name} {spec['type']}: {problem}")
    return Edit(claim, fields, adjustments if fields else (), combined)


def plan_first(request: Request) -> Found:
    """Return the record set that --add creates. Raises CommandError."""
    found = values.read(request.name, request.type, request.values, request.ttl or "300")
    try:
        combined = combination.add({"name": found.name, "type": found.type}, _list_values(found))
    except combination.OnlyOneError as error:
        raise CommandError(str(error), submission.NOTHING, code=ExitCode.NO) from error
    changes = (*found.changes, *combined.notes)
    return replace(found, body=_rdata.TYPES[found.type].body(combined.values), changes=changes)


def is_applied(name: str, request: Request, claim: Document) -> bool:
    """Return True if a RecordSet has what --add or --remove asks for, whatever else it has."""
    try:
        return request.mode != "replace" and not planned(claim, name, request).fields
    except CommandError:
        return False


def _list_values(found: Found) -> list[object]:
    return values.list_stored({"type": found.type, _rdata.body_field(found.type): found.body})


def _combine(claim: Document, found: Found, request: Request) -> combination.Combination:
    if writers.reverting_pipeline(claim) or claims.has_tokens(claim):
        raise CommandError(writers.warning(claim), NOTHING, code=ExitCode.NO)
    combine = combination.add if request.mode == "add" else combination.remove
    try:
        combined = combine(claim["spec"], _list_values(found))
    except combination.OnlyOneError as error:
        old = f"It has: {', '.join(claims.values(claim['spec']))}"
        instead = neighbours.offer_replacement(claim, error.replacement)
        raise CommandError(str(error), old, instead, NOTHING, code=ExitCode.NO) from error
    if not combined.values:
        instead = f"To delete the record: {progress.spell_deletion(claim)}"
        raise CommandError(f"{found.name} {found.type} would have no value left", instead, NOTHING, code=ExitCode.NO)
    return combined


def _check_editable(claim: Document, request: Request) -> None:
    """Refuse values for a RecordSet that takes them from elsewhere, and a TTL for an alias that has none."""
    spec, (namespace, name) = claim["spec"], claims.key_of(claim)
    edit = spell_kubectl("edit", "recordset", name, "--namespace", namespace, f"--field-manager={FIELD_MANAGER}")
    if request.values and (child := claims.child_of(spec, namespace)):
        message = (
            f"RecordSet {namespace}/{name} takes its {claims.record(claim, {}).followed} from Zone {'/'.join(child)}"
        )
        hint = f"To change spec.{_rdata.body_field(spec['type'])}.fromZone: {edit}"
        raise CommandError(message, hint, code=ExitCode.NO)
    if "alias" in (spec.get("options") or {}) and (request.values or "ttl" not in spec):
        message = f"RecordSet {namespace}/{name} is an alias, so it has no {'values' if request.values else 'TTL'}"
        raise CommandError(message, f"To change spec.options.alias: {edit}", code=ExitCode.NO)


def submit(cluster: Cluster, edit: Edit, options: WriteOptions) -> Document:
    """Write an edit and return the RecordSet as stored. Raises CommandError if it is refused.

    A dry run goes first, as for a new RecordSet. One that is refused already can still be corrected.
    """
    answer = ClusterAnswer(edit.result) if options.dry_run == "client" else _patch(cluster, edit, "&dryRun=All")
    if claims.accepted(edit.claim) and (reasons := submission.refusals(answer)):
        raise CommandError(*reasons, NOTHING, code=ExitCode.NO)
    before, after = edit.claim["spec"], edit.result["spec"]
    old_mistakes, mistakes = harms.list_mistakes(before), harms.list_mistakes(after)
    caused = [mistake for mistake in mistakes if mistake not in old_mistakes]
    caused += harms.find_lost_texts(before, after, are_named=edit.combined is not None)
    options.consent.warn([*filter(None, [writers.warning(edit.claim)]), *answer.warnings, *mistakes])
    options.consent.require(caused, NOTHING)
    if options.dry_run == "none":
        answer = _patch(cluster, edit, "")
    options.consent.warn(answer.warnings)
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
    look = f"Look at it before you try again: {spell_kubectl('get', 'rset', name, '--namespace', namespace)}"
    raise OvertakenError(
        f"somebody else has just changed RecordSet {namespace}/{name}", NOTHING, look, code=ExitCode.NO
    )
