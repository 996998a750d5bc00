"""The rule that a team needs when `--owner 'TEAM=*'` gives it all imported names. A rule for .* would give far more."""

from collections.abc import Iterator, Sequence

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.zone_rules import escape_name
from kubectl_dns.readers.target import ImportTarget
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import MAX_PATTERN_LENGTH
from libdnsapi.rules.access.policy import policy_refusal
from libdnsapi.rules.access.team_names import NAME_LABEL


def list_notes(manifests: Sequence[Document], target: ImportTarget, zone: Zone | None) -> Iterator[str]:
    """Yield a note with a rule for exactly a team's names and types, unless the Zone is known to allow them."""
    for team in dict.fromkeys(owner.namespace for owner in target.owners if "*" in owner.patterns):
        specs = [manifest["spec"] for manifest in manifests if manifest["metadata"].get("namespace") == team]
        if not specs or team == target.zone.namespace:
            continue
        if zone is not None and all(_allows(zone, team, spec) for spec in specs):
            continue
        need = f"the Zone's spec.allowedRecordSets must allow {team} these names"
        rule = _spell_rule(team, specs)
        yield f"{need}; this rule allows no others: {rule}" if rule else f"{need}; they are too many to print a rule"


def _allows(zone: Zone, team: str, spec: Document) -> bool:
    rules = zone.spec.allowed_record_sets or ()
    return policy_refusal(rules, {NAME_LABEL: team}, spec["name"], RecordType(spec["type"]), team) is None


def _spell_rule(team: str, specs: Sequence[Document]) -> str | None:
    """Return a rule in one line of YAML, with an entry for each type. None if a pattern would be too long."""
    names_by_type: dict[str, set[str]] = {}
    for spec in specs:
        names_by_type.setdefault(spec["type"], set()).add(spec["name"])

    entries = []
    for type_, names in sorted(names_by_type.items()):
        pattern = "|".join(map(escape_name, sorted(names)))
        if len(pattern) > MAX_PATTERN_LENGTH:
            return None
        entries.append(f"{{name: {{pattern: '{pattern}'}}, types: [{type_}]}}")
    return f"{{namespaces: {{selector: {{matchLabels: {{{NAME_LABEL}: '{team}'}}}}}}, records: [{', '.join(entries)}]}}"
