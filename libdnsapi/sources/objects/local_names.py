"""Says why an object has no target although its status has a host name, such as `localhost`. Pure."""

from dataclasses import replace

from libdnsapi.sources.objects.endpoints import SourceHold
from libdnsapi.sources.objects.targets import LOCAL_ADDRESS, Targets


def note_local_name(hold: SourceHold, reported: Targets) -> SourceHold:
    """Return the hold for a missing address, with its true cause. No target of `reported` can be published."""
    if not reported.names:
        return hold
    note = f"{hold.note} except {reported.names[0]}, which other machines cannot resolve"
    return replace(hold, reason=LOCAL_ADDRESS, note=note)
