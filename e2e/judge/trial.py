"""One run: plays the rounds of a world, and holds the hearings after each."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

from e2e.dns_client import asking
from e2e.followers.resolvers import Resolver
from e2e.judge.answers import Answers
from e2e.judge.events import check_events
from e2e.judge.hearing import IN_TEAM, Hearing
from e2e.judge.installation import Installation
from e2e.judge.manifests import PLATFORM
from e2e.judge.users import User
from e2e.judge.verdicts import Score
from e2e.judge.world import CHILD, DOMAIN, TEAM, Asker, Round, World


@dataclass
class Trial:
    """`folder` gets the team's manifests."""

    world: World
    installation: Installation
    resolver: Resolver
    owner: User
    tenant: User
    folder: Path
    score: Score = field(default_factory=Score)

    def run(self) -> None:
        """Play and judge all rounds."""
        self.installation.play(self.world, Round.EARLIER)
        self._judge_round(Round.FIRST)
        self._judge_round(Round.EDITS)

        with self._watching_for_gaps():
            ended = self._end_deletion_delays()
            self.installation.settle()
        for hearing in self._open_hearings(Round.EDITS, "after the deletion delay"):
            self._hear(hearing, self._find_scenes_hosts(ended))
        answers = Answers(self.resolver)
        for host in sorted(self.world.passing_hosts):
            if heard := answers.look_up(host, "A"):
                self.score.add_fault("DNS", f"{host} has outlived its object", heard)

    def judge_an_hour_later(self) -> None:
        """Hear the tenant again when all earlier Events have expired."""
        self.installation.expire_events()
        _, of_tenant = self._open_hearings(Round.EDITS, "after the Events have expired")
        self._hear(of_tenant, self.world.sampled_hosts)

    def _judge_round(self, round_: Round) -> None:
        planned = self._list_planned(round_)
        file = self.installation.write_file(self.folder / f"{round_.name.lower()}.json", planned)
        deleted = [asker for asker in self.world.deleted if asker.namespace == TEAM and round_ is Round.EDITS]
        old = self.installation.write_file(self.folder / "deleted.json", deleted)
        plans = [user.run("plan", "-f", file, "--old", old, IN_TEAM)[1] for user in (self.owner, self.tenant)]

        if round_ is Round.EDITS:
            with self._watching_for_gaps():
                self.installation.play(self.world, round_)
            changed = [*self.world.applied[round_], *self.world.deleted]
            hosts = self._find_scenes_hosts([asker.hosts[0] for asker in changed])
        else:
            self.installation.play(self.world, round_)
            hosts = self.world.sampled_hosts

        for hearing, plan in zip(self._open_hearings(round_, f"in round {round_.name}"), plans, strict=True):
            hearing.check_plan(plan, planned)
            self._hear(hearing, hosts)

    def _list_planned(self, round_: Round) -> list[Asker]:
        """Return the team's objects of a round, without those whose edit comes from a load balancer."""
        earlier = {asker.name: asker for asker in self.world.list_askers(Round(round_ - 1))}
        planned = []
        for asker in self.world.applied[round_]:
            old = earlier.get(asker.name)
            is_edit_of_status = old is not None and asker.has_target_in_status and asker.target != old.target
            if asker.namespace == TEAM and not is_edit_of_status:
                planned.append(asker)
        return planned

    def _open_hearings(self, round_: Round, moment: str) -> list[Hearing]:
        """Ask the resolver anew. Expect that it gives all that nothing stands in the way of, as Events say."""
        answers = Answers(self.resolver)
        askers = self.world.list_askers(round_)
        for asker in askers:
            if not answers.meets(asker) and asker.must_be_met:
                heard = answers.look_up(asker.hosts[0], asker.type)
                self.score.add_fault("DNS", f"{asker} is not published {moment}", heard)
        hidden = self.world.hidden_hosts
        check_events(self.installation.list_events(), askers, hidden, answers, self.score)
        return [Hearing(user, moment, askers, hidden, answers, self.score) for user in (self.owner, self.tenant)]

    def _hear(self, hearing: Hearing, hosts: set[str]) -> None:
        own = [asker for asker in hearing.askers if asker.namespace == TEAM]
        hearing.check_lists()
        hearing.check_file(self.installation.write_file(self.folder / "all.json", own))
        hearing.check_one_by_one(hosts)

    def _find_scenes_hosts(self, changed: list[str]) -> set[str]:
        """Return the sampled names that are beside changed ones."""
        parents = {host.partition(".")[2] for host in changed}
        return {host for host in self.world.sampled_hosts if host.partition(".")[2] in parents}

    def _end_deletion_delays(self) -> list[str]:
        """End the wait of deleted records in the protected Zone. Return their names."""
        _, listed = self.owner.run("records", "--all-namespaces")
        names = sorted({record["name"] for record in listed["items"] if record.get("unclaimed") == "waiting"})
        for name in names:
            zone = CHILD if name.endswith(f".{CHILD}") else DOMAIN
            status, confirmed = self.owner.run("confirm", f"{PLATFORM}/{zone}", name, "--yes")
            assert status == 0, confirmed
        return names

    @contextmanager
    def _watching_for_gaps(self) -> Iterator[None]:
        """Expect that no sampled name loses its answer during the block, if an object asks for it to the end."""
        hosts = set()
        for asker in self.world.list_askers(Round.EDITS):
            hosts.update(asker.wanted_hosts)
        hosts &= self.world.sampled_hosts
        with asking(self.installation.account.dns_port, *hosts, pause=0.02) as client:
            yield
            for host, history in client.answers().items():
                if () in history[1:]:
                    self.score.add_fault("DNS", f"{host} lost its answer", history)
