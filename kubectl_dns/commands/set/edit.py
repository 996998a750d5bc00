"""Works out which fields of a RecordSet change, and writes only those."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from http import HTTPStatus

from kubectl_dns.client.cluster import FIELD_MANAGER, Cluster, ClusterAnswer, Document, collection
from kubectl_dns.commands.set.selection import Request
from kubectl_dns.objects import claims, reading
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.readers.found import ImportedRecordSet
from kubectl_dns.shared.edits import combination, neighbours, progress, side_effects, submission, values, writers
from kubectl_dns.shared.edits.results import OvertakenError, WriteOptions
from kubectl_dns.shared.plans import differences
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import CommandError, ExitCode, RequestError
from libdnsapi.dns import rdata, shown_values

NOTHING = "Nothing was changed."
ATTEMPTS = 5


@dataclass(frozen=True, slots=True)
class Edit:
    """A stored RecordSet, and the fields of its spec that get another value."""

    claim: RecordSet
    fields: Document
    adjustments: Sequence[str] = ()
    """How the typed values were changed on reading."""
    combined: combination.Combination | None = None
    """The result of --add or --remove."""

    @property
    def result(self) -> RecordSet:
        """The RecordSet after the edit."""
        return RecordSet.read(self.claim.document | {"spec": claims.spec_document(self.claim) | self.fields})

    def spell_way_back(self, request: Request) -> str:
        """Return the command that restores the old fields, or "" if one of these was not set."""
        old = claims.spec_document(self.claim)
        if not self.fields or not self.fields.keys() <= old.keys():
            return ""

        type_ = self.claim.spec.type
        texts = []
        opposite = {}
        if self.combined and self.combined.changed:
            texts = values.spell(type_, self.combined.changed)
            opposite = {"remove" if request.mode == "add" else "add": True}
        elif type_.body in self.fields:
            texts = values.as_typed(old)
        ttl = str(self.claim.spec.ttl) if "ttl" in self.fields else ""
        namespace, name = self.claim.key
        return spell_dns("set", f"rset/{name}", type_, *texts, **opposite, ttl=ttl, namespace=namespace)


def plan_edit(claim: RecordSet, name: str, request: Request) -> Edit:
    """Return the edit. Values that mean the same as the stored ones are no change. Raises CommandError."""
    _check_editable(claim, request)
    type_ = str(claim.spec.type)
    stored = claims.spec_document(claim)
    wanted: Document = {}
    adjustments: Sequence[str] = ()
    combined = None
    if request.values:
        found = values.record_set(name, type_, request.values)
        adjustments = tuple(found.changes)
        body = found.body
        if request.mode != "replace":
            combined = _combine(claim, found, request)
            body = rdata.TYPES[type_].body(combined.values)
        difference = differences.values(stored, stored | {claim.spec.type.body: body})
        if difference.added or difference.removed or submission.problem(stored, stored):
            wanted[claim.spec.type.body] = body
    if request.ttl:
        wanted["ttl"] = values.seconds(request.ttl)

    fields = {field: value for field, value in wanted.items() if value != stored.get(field)}
    if not fields:
        return Edit(claim, fields, (), combined)
    if problem := submission.problem(stored | fields, stored):
        raise CommandError(f"{name} {type_}: {problem}")
    return Edit(claim, fields, adjustments, combined)


def plan_first(request: Request) -> ImportedRecordSet:
    """Return the record set that --add creates. Raises CommandError."""
    found = values.read(request.name, request.type, request.values, request.ttl or "300")
    try:
        combined = combination.add({"name": found.name, "type": found.type}, _list_values(found))
    except combination.OnlyOneError as error:
        raise CommandError(str(error), submission.NOTHING, code=ExitCode.NO) from error
    changes = (*found.changes, *combined.notes)
    return replace(found, body=rdata.TYPES[found.type].body(combined.values), changes=changes)


def is_applied(name: str, request: Request, claim: RecordSet) -> bool:
    """Return True if a RecordSet has what --add or --remove asks for, whatever else it has."""
    try:
        return request.mode != "replace" and not plan_edit(claim, name, request).fields
    except CommandError:
        return False


def _list_values(found: ImportedRecordSet) -> list[object]:
    return values.list_stored({"type": found.type, rdata.body_field(found.type): found.body})


def _combine(claim: RecordSet, found: ImportedRecordSet, request: Request) -> combination.Combination:
    if writers.reverting_pipeline(claim) or claims.has_tokens(claim):
        raise CommandError(writers.warning(claim), NOTHING, code=ExitCode.NO)
    combine = combination.add if request.mode == "add" else combination.remove
    try:
        combined = combine(claims.spec_document(claim), _list_values(found))
    except combination.OnlyOneError as error:
        old = f"It has: {', '.join(shown_values.values(claims.spec_document(claim)))}"
        instead = neighbours.offer_replacement(claim, error.replacement)
        raise CommandError(str(error), old, instead, NOTHING, code=ExitCode.NO) from error
    if not combined.values:
        instead = f"To delete the record: {progress.spell_deletion(claim)}"
        raise CommandError(f"{found.name} {found.type} would have no value left", instead, NOTHING, code=ExitCode.NO)
    return combined


def _check_editable(claim: RecordSet, request: Request) -> None:
    """Refuse values for a RecordSet that takes them from elsewhere, and a TTL for an alias that has none."""
    spec = claim.spec
    namespace, name = claim.key
    edit = spell_kubectl("edit", "recordset", name, "--namespace", namespace, f"--field-manager={FIELD_MANAGER}")
    if spec.type not in rdata.TYPES:
        message = f"RecordSet {claim.key} has the type {spec.type}, which this version of kubectl dns does not know"
        raise CommandError(message, f"To change it: {edit}")
    if request.values and claim.child_key:
        followed = claims.describe_record(claim, {}).followed
        message = f"RecordSet {claim.key} takes its {followed} from Zone {claim.child_key}"
        raise CommandError(message, f"To change spec.{spec.type.body}.fromZone: {edit}", code=ExitCode.NO)
    is_alias = "alias" in (spec.options or {})
    if is_alias and (request.values or spec.ttl is None):
        message = f"RecordSet {claim.key} is an alias, so it has no {'values' if request.values else 'TTL'}"
        raise CommandError(message, f"To change spec.options.alias: {edit}", code=ExitCode.NO)


def submit(cluster: Cluster, edit: Edit, options: WriteOptions) -> RecordSet:
    """Write an edit and return the RecordSet as stored. Raises CommandError if it is refused.

    A dry run goes first, as for a new RecordSet. One that is refused already can still be corrected.
    """
    result = edit.result
    answer = ClusterAnswer(result.document) if options.dry_run == "client" else _patch(cluster, edit, "&dryRun=All")
    refusals = submission.refusals(answer)
    if refusals and claims.is_accepted(edit.claim):
        raise CommandError(*refusals, NOTHING, code=ExitCode.NO)

    before = claims.spec_document(edit.claim)
    after = claims.spec_document(result)
    old_mistakes = side_effects.list_mistakes(before)
    mistakes = side_effects.list_mistakes(after)
    caused = [mistake for mistake in mistakes if mistake not in old_mistakes]
    caused += side_effects.find_lost_texts(before, after, are_named=edit.combined is not None)
    if other_writer := writers.warning(edit.claim):
        options.consent.warn([other_writer])
    options.consent.warn([*answer.warnings, *mistakes])
    options.consent.require(caused, NOTHING)

    if options.dry_run == "none":
        answer = _patch(cluster, edit, "")
    options.consent.warn(answer.warnings)
    return reading.read_stored(RecordSet, answer.document)


def _patch(cluster: Cluster, edit: Edit, query: str) -> ClusterAnswer:
    """Patch the spec that was read. A new status also changes the resourceVersion, but is no reason to give up."""
    read = edit.claim.metadata
    path = f"{collection('recordsets', read.namespace)}/{read.name}?fieldManager={FIELD_MANAGER}{query}"
    latest = read
    for _ in range(ATTEMPTS):
        patch = {"metadata": {"resourceVersion": latest.resource_version}, "spec": edit.fields}
        try:
            return cluster.request("PATCH", path, patch, "application/merge-patch+json")
        except RequestError as error:
            if error.status != HTTPStatus.CONFLICT:
                raise submission.explained(error, NOTHING) from error
        latest = reading.get_object(cluster, RecordSet, read.key).metadata
        if latest.uid != read.uid or latest.generation != read.generation:
            break
    look = f"Look at it before you try again: {spell_kubectl('get', 'rset', read.name, '--namespace', read.namespace)}"
    raise OvertakenError(f"somebody else has just changed RecordSet {read.key}", NOTHING, look, code=ExitCode.NO)
