"""An operator who loses the cluster, builds a new one from Git, and follows docs/how-to/restore.md."""

import json
import re
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory

from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.dns.zoneunitslice import ZONE_UNIT_SLICES
from tests.simulation.sources.admins import Pipeline, Platform
from tests.simulation.sources.judge import SourcesJudge, ZoneLog
from tests.simulation.sources.teams import Teams
from tests.simulation.sources.world import SourcesWorld
from tests.simulation.world.terminal import Terminal
from tests.simulation.world.world import Stage

NEW_BALANCERS = {"one": "two", "two": "one", "elb": "other-elb", "host": "other-host", "other-host": "host"}
"""What a team gets from the new cluster instead. The others keep their addresses."""
_ROW = re.compile(r"^  ([0-9a-f]{12})  \w+ +(\S+)", re.MULTILINE)


class Operator:
    """Knows which records are a stranger's when reading a list, and confirms all others."""

    def __init__(self, world: SourcesWorld, stage: Stage, actors: tuple[Platform, Pipeline, Teams]) -> None:
        self._world, self._stage, self._terminal = world, stage, Terminal(world)
        self._platform, self._pipeline, self._teams = actors
        self._backup, self._tokens, self._is_rebuilt = "", list[str](), False

    def back_up(self) -> None:
        api = self._world.api
        saved = [api.read(kind, key) for kind in (ZONE_UNITS, ZONE_UNIT_SLICES) for key in api.keys(kind)]
        self._backup = json.dumps({"items": saved}) if saved else ""

    def rebuild(self, *, zone_ids: bool = True) -> None:
        self.lose_cluster()
        self.install(zone_ids=zone_ids)

    def install(self, *, zone_ids: bool = True) -> None:
        """Load the backup if there is one, and apply the manifests. Without `zone_ids`, Git does not name the zones."""
        self._platform.install_kinds()
        if self._backup:
            with TemporaryDirectory() as folder:
                (file := Path(folder, "ledger.json")).write_text(self._backup)
                self._terminal.run("restore", file)
        self._pipeline.install(zone_ids=zone_ids)
        self._platform.gateway("east", "two")
        self._platform.gateway("west", "one")
        for source, app in self._teams.apps.items():
            self._teams.apply(source, balancer=NEW_BALANCERS.get(app.balancer, app.balancer))
        self._world.wait(120)

    def read_list(self) -> None:
        theirs = {record.key.name for record in self._world.judge.strangers}
        rows = _ROW.findall(self._terminal.recover("--dry-run", "--all").out)
        self._tokens = [token for token, name in rows if name not in theirs]

    def confirm(self) -> None:
        """Confirm what the last list showed, however old that is."""
        self._terminal.recover("--yes", *(f"--confirm={each}" for each in self._tokens))

    def finish(self) -> None:
        """Repeat the command until its list has nothing of ours left."""
        for _ in range(4 * self._is_rebuilt):
            self.read_list()
            self.confirm()
            self._world.wait(60)
            if not self._tokens:
                return

    def lose_cluster(self) -> None:
        """Wait for calls that are on their way. From then on, another judge decides."""
        world, api, old = self._world, self._world.api, self._world.judge
        world.network.accidents.clear()
        world.wait(max(0, world.network.works_again_at - old.now) + 120)
        for process in world.processes.values():
            process.kill(1)
        for kind in [each for each in api.changes if each != PROVIDERS]:
            for key in api.keys(kind):
                api.drop(kind, key)
        new = SourcesJudge((world.zone, world.child), world.network, old.view)
        new.strangers, self._is_rebuilt = old.strangers, True
        self._stage.judges[:], api.watchers[:] = [new], [new.object_changed]
        for zone in (world.zone, world.child):
            zone.logs[world.network] = ZoneLog(partial(new.written, zone), new.read)
