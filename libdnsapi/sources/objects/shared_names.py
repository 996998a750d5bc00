"""Words the finding of an object that has no address for a name which other objects publish. Pure."""

from dataclasses import replace

from libdnsapi.sources.objects.annotations import SourceFinding


def note_address_of_others(finding: SourceFinding) -> SourceFinding:
    """Return a remark in place of the warning that a name has no target."""
    name = finding.subject.name or "the name"
    note = f"{name} gets its address from another object of this namespace, because this one has none"
    return replace(finding, note=note, warning=False, step="")
