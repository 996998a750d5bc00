"""Rules for the spec of a RecordSet. Core applies `own_problems` to stored ones too."""

from collections.abc import Iterator

from pydantic import ValidationError

from libdnsapi.api.dns.bodies import RecordContent
from libdnsapi.api.dns.recordset import RecordSet, RecordSetSpec
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.status.previews import is_preview
from libdnsapi.contract.cel.engine import Deadline, unlimited
from libdnsapi.contract.provider_rules import new_payload_problems
from libdnsapi.contract.record_sets import own_problems
from libdnsapi.contract.specs.payloads import payload_problems, spec_of
from libdnsapi.contract.specs.references import reference_problems
from libdnsapi.contract.specs.versions import Declared
from libdnsapi.contract.targets import Target
from libdnsapi.dns.problems import Problem, all_at
from libdnsapi.dns.records.caa import new_value_problems


def record_set_problems(
    record_set: RecordSet, document: JsonObject, stored: JsonObject, declared: Declared, deadline: Deadline = unlimited
) -> tuple[Problem, ...]:
    """Return the problems of a RecordSet. `document` is it as written, and `stored` is empty for a new one."""
    spec = record_set.spec
    problems = (
        *(_preview_problems(spec, spec_of(stored)) if stored else ()),
        *reference_problems("spec.zoneRef", spec.zone_ref),
        *declared.problems,
        *own_problems(record_set, declared.version, deadline),
        *_new_value_problems(spec, spec_of(stored)),
        *payload_problems(declared.version, Target.RECORD_SET, document, deadline),
    )
    return problems or tuple(new_payload_problems(spec_of(document), spec_of(stored)))


def _preview_problems(spec: RecordSetSpec, stored: JsonObject) -> Iterator[Problem]:
    """Yield a problem if an edit makes a preview. Backups and the sources rely on a preview having no record."""
    before = stored.get("adoption")
    if is_preview(spec.adoption) and not (isinstance(before, dict) and is_preview(before)):
        yield Problem("spec.adoption.preview", "cannot be added later, because this RecordSet may have a record")


def _new_value_problems(spec: RecordContent, stored: JsonObject) -> tuple[Problem, ...]:
    """Return the problems of values that the stored object does not have."""
    if not any(new_value_problems(spec)):
        return ()
    try:
        before = [RecordContent.model_validate({"caa": stored.get("caa")})]
    except ValidationError:
        before = []
    return all_at("spec", new_value_problems(spec, before))
