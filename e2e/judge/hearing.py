"""Asks each command about a settled world, as one user, and has its statements compared with the resolver's."""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import dataclass
from pathlib import Path

from e2e.judge import statements
from e2e.judge.answers import Answers
from e2e.judge.statements import Said
from e2e.judge.users import User
from e2e.judge.verdicts import Score
from e2e.judge.world import TEAM, Asker, Kind
from e2e.kube import Document

GOALS = ("programmed", "resolvable")
IN_TEAM = f"--namespace={TEAM}"


@dataclass
class Hearing:
    """`askers` are the objects of all namespaces. `moment` names the time in the report."""

    user: User
    moment: str
    askers: list[Asker]
    hidden_hosts: Collection[str]
    answers: Answers
    score: Score

    def check_plan(self, plan: Document, planned: list[Asker]) -> None:
        """Compare a plan that was made before the objects were applied with what has come of them."""
        changes = defaultdict(list)
        for change in plan["changes"]:
            changes[change["object"]["name"]].append(change)
        for asker in planned:
            own = changes[asker.name]
            said = statements.read_plan(own)
            is_met = self._is_met(asker)
            # Before an object has its address, nobody can know whether an answer from elsewhere will be the right one.
            lacks_address = any(change.get("addressKnown") is False for change in own)
            may_depend_on_address = lacks_address and self._are_hidden(asker.wanted_hosts)
            # The notes of a tenant's plan say what it could not see.
            is_hedged = may_depend_on_address or (not self.user.is_owner and bool(plan["notes"]))
            if said is Said.ALL_CLEAR and is_hedged and not is_met:
                said = Said.CANNOT_TELL
            is_knowable = self._can_know(asker.wanted_hosts) and not may_depend_on_address
            subject = f"{asker}, {self.moment}"
            self.score.compare(self._name("plan"), subject, said, own, is_met=is_met, is_knowable=is_knowable)

    def check_lists(self) -> None:
        """Hear the list of problems, and expect the same one from `zones` and the console."""
        _, asked = self.user.run("records", "--problems", "--dns", self.user.scope)
        self._check_problems("records --problems --dns", asked)
        _, listed = self.user.run("records", "--problems", self.user.scope)
        self._check_problems("records --problems", listed)

        _, zones = self.user.run("zones", self.user.scope)
        self._check_problems("zones", zones)
        for zone in zones["items"]:
            in_zone = [problem for problem in zones["problems"] if problem["zone"] == zone["zone"]]
            if zone["problems"] != len(in_zone):
                self.score.add_fault(self._name("zones"), f"{len(in_zone)} problems are miscounted", zone)

        page = self.user.open_console()
        shown = {"problems": [problem.as_json() for problem in page.problems], "untold": page.untold}
        self._check_problems("console", shown)

    def _check_problems(self, command: str, listed: Document) -> None:
        """Expect a problem exactly where a namespace asks for a name and type in vain."""
        problems = defaultdict(list)
        for problem in listed["problems"]:
            type_ = problem["type"] if problem["type"] in {"TXT", "MX"} else "A"
            problems[problem["object"]["namespace"], problem["name"], type_].append(problem)
        requests = defaultdict(list)
        for asker in self.askers:
            if self.user.is_owner or asker.namespace == TEAM:
                for host in asker.wanted_hosts:
                    requests[asker.namespace, host, asker.type].append(asker)

        for key, askers in requests.items():
            _, host, _ = key
            found = problems.pop(key, [])
            said = statements.read_problems(found, is_untold=host in listed["untold"])
            is_met = all(asker.is_opted_out or self.answers.gives(asker, host) for asker in askers)
            self._compare(command, askers, [host], said, found, is_met=is_met)
        for key, found in problems.items():
            self.score.add_fault(self._name(command), f"false alarm: nothing asks for {key}, {self.moment}", found)

    def check_file(self, file: Path) -> None:
        """Hear `wait` about the file that has all of the team's objects."""
        own = [asker for asker in self.askers if asker.namespace == TEAM]
        for goal in GOALS:
            command = f"wait -f --for {goal}"
            status, waited = self.user.run("wait", "-f", file, f"--for={goal}", "--timeout=0s", IN_TEAM)
            rows = defaultdict(list)
            for row in waited["objects"]:
                rows[row["owner"]["name"]].append(row)
            for asker in own:
                said = statements.read_wait_rows(rows[asker.name])
                self._compare(command, [asker], asker.wanted_hosts, said, rows[asker.name], is_met=self._is_met(asker))
            if status == 0 and not all(self._is_met(asker) for asker in own):
                self.score.add_fault(self._name(command), f"false all-clear for the file, {self.moment}", status)

    def check_one_by_one(self, hosts: Collection[str]) -> None:
        """Hear `wait` and `explain` about these names, and about the team's objects that ask for them."""
        own = [asker for asker in self.askers if asker.namespace == TEAM and not asker.is_opted_out]
        for host in sorted(hosts):
            if askers := [asker for asker in own if host in asker.wanted_hosts]:
                self._check_name(host, askers)
        for asker in own:
            if asker.hosts[0] in hosts:
                self._check_object(asker)

    def _check_name(self, host: str, own: list[Asker]) -> None:
        """Hear both commands about a name. They may ask DNS."""
        is_met = all(self.answers.gives(asker, host) for asker in own)
        said, evidence = self._wait(host, "--for=resolvable")
        self._compare("wait NAME --for resolvable", own, [host], said, evidence, is_met=is_met)

        # The owner hears about all namespaces. If only one of them has its way, both statements are true of the name.
        rivals = [asker for asker in self.askers if host in asker.wanted_hosts and asker.namespace != TEAM]
        is_contested = any(self.answers.gives(rival, host) != is_met for rival in rivals)
        if not (self.user.is_owner and is_contested):
            said, evidence = self._explain(host)
            self._compare("explain NAME", own, [host], said, evidence, is_met=is_met)

    def _check_object(self, asker: Asker) -> None:
        """Hear both commands about an object. They ask only the cluster."""
        kind = "rset" if asker.kind is Kind.RECORD_SET else asker.kind.lower()
        is_met = self._is_met(asker)
        said, evidence = self._wait(f"{kind}/{asker.name}")
        self._compare("wait KIND/NAME", [asker], asker.wanted_hosts, said, evidence, is_met=is_met)

        said, evidence = self._explain(f"{kind}/{asker.name}", "--no-dns")
        self._compare("explain KIND/NAME --no-dns", [asker], asker.wanted_hosts, said, evidence, is_met=is_met)

    def _wait(self, *arguments: str) -> tuple[Said, object]:
        status, waited = self.user.run("wait", *arguments, "--timeout=0s", IN_TEAM)
        return statements.read_wait(status), (status, waited)

    def _explain(self, *arguments: str) -> tuple[Said, object]:
        status, explanation = self.user.run("explain", *arguments, IN_TEAM)
        assert "records" in explanation, explanation
        steps = []
        for part in (*explanation["records"], *explanation["requests"]):
            steps += [step for step in part["steps"] if step["result"] != "ok"]
        return statements.read_explanation(status, steps), (status, steps)

    def _compare(
        self, command: str, askers: list[Asker], hosts: list[str], said: Said, evidence: object, *, is_met: bool
    ) -> None:
        if said is Said.NOT_YET and all(asker.target for asker in askers):
            said = Said.ALARM
        subject = f"{', '.join(hosts)} of {askers}, {self.moment}"
        self.score.compare(
            self._name(command), subject, said, evidence, is_met=is_met, is_knowable=self._can_know(hosts)
        )

    def _is_met(self, asker: Asker) -> bool:
        return asker.is_opted_out or self.answers.meets(asker)

    def _can_know(self, hosts: list[str]) -> bool:
        return self.user.is_owner or not self._are_hidden(hosts)

    def _are_hidden(self, hosts: list[str]) -> bool:
        return any(host in self.hidden_hosts for host in hosts)

    def _name(self, command: str) -> str:
        return f"{self.user.title}, {command}"
