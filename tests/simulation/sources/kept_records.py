"""What a Zone's owner does with the records that have outlived their namespace."""

from contextlib import suppress

from kubectl_dns.objects.choices import Only
from kubectl_dns.objects.claimed_record import KEPT
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.deletions import parts
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.dns.zone import ZONES
from tests.simulation.sources.world import SourcesWorld
from tests.simulation.world.records import Key
from tests.simulation.world.terminal import Terminal


class KeptRecordsOwner:
    """Uses the code of `kubectl dns confirm --only`."""

    def __init__(self, world: SourcesWorld) -> None:
        self._world = world

    def remove(self, namespace: str) -> None:
        """Confirm a namespace's kept records in each Zone. The command is interrupted before it removes the ids."""
        connection = Terminal(self._world)
        for key in self._world.api.keys(ZONES):
            document = self._world.api.read(ZONES, key)
            zone, judge = Zone.read(document), self._world.find_judge("Zone", document)
            with suppress(CommandError):
                part = parts.read_part(connection, zone, Only([namespace], ()), "", releases=False)
                kept = {id_: claim for id_, claim in part.confirmed.items() if claim.unclaimed == KEPT}
                parts.advance_request(connection, key, parts.Part(kept, {}, 0, part.at))
                for claim in kept.values():
                    spec = claim.spec
                    name = f"{spec.name}.{zone.spec.domain_name}".removeprefix("@.")
                    judge.note_removal(Key(name, str(spec.type), spec.set_identifier or ""))
