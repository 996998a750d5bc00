# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Unbound judges what the commands and the console say of a generated zone on BIND, to its owner and to a team.

`make judge NAMES=2000 SEED=2` runs a larger zone.
"""

import json
import os
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cache, partial
from pathlib import Path

import pytest

from e2e.claims import DNS
from e2e.followers import generated
from e2e.followers.generated import Wish, Writer
from e2e.followers.internet import lookup, put, resolving_at
from e2e.followers.site import TTL, Hosted, Site, outlast
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.plugin import called
from e2e.polling import eventually
from e2e.stack import installation
from e2e.stack.sources import sources
from e2e.suite import manifests
from e2e.toolchain.externaldns import definitions
from kubectl_dns.client.cluster import connect
from kubectl_dns.commands.explain.diagnosis import diagnose
from kubectl_dns.commands.ui import snapshot
from kubectl_dns.commands.ui.session import Session
from kubectl_dns.shared.diagnosis.view import read_view
from kubectl_dns.terminal.commands import repeat_connection
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS

NAMES, SEED = int(os.environ.get("NAMES") or 108), int(os.environ.get("SEED") or 1)
TENANT, RBAC = "judged-tenant", "rbac.authorization.k8s.io"
NEW_OBJECT_SECONDS = 10
"""For so long, an object without a RecordSet is no problem."""


@dataclass
class Judge:
    """Compares what one user is told with the resolver's answers, and collects the differences."""

    site: Site
    wishes: list[Wish]
    is_owner: bool
    faults: list[str] = field(default_factory=list)

    def __post_init__(self) -> None:
        """Ask the resolver each question once."""
        self._ask = cache(partial(lookup, self.site.internet.resolvers[-1].port))
        self._own = {wish.object_name: wish for wish in self.wishes if wish.is_the_teams and wish.type != "NS"}
        self._flags = [f"--kubeconfig={self.site.kube.kubeconfig}", *[f"--as={TENANT}"] * (not self.is_owner)]

    def run(self, *arguments: object) -> Document:
        """Run a command in the team's namespace, and return its JSON."""
        ended = called(*arguments, *self._flags, f"--namespace={self.site.team}", "--output=json")
        assert ended.out, ended.err
        return dict(json.loads(ended.out))

    def answer(self, name: str, type_: str = "A") -> list[str]:
        """Return the resolver's values for a relative name."""
        return self._ask(f"{name}.{self.site.domain}", type_)

    def is_given(self, wish: Wish) -> bool:
        """Return True if the resolver answers as a wish wants. Without an address of its own, any will do."""
        if wish.writer is Writer.INGRESS_WITHOUT_ADDRESS:
            return bool(self.answer(wish.name))
        return generated.as_answer(wish, self.site.domain) in self.answer(wish.name, wish.type)

    def expect(self, holds: object, what: str, subject: object, said: object) -> None:
        """Note a difference."""
        if not holds:
            self.faults.append(f"{'owner' if self.is_owner else 'tenant'}: {what}: {subject}: {str(said)[:600]}")

    def check_plan(self, plan: Document) -> None:
        """Expect no answer for what was refused, and a warning to the owner for all that gets none."""
        changes = {change["object"]["name"]: change for change in plan["changes"]}
        for name, wish in self._own.items():
            change = changes.get(name)
            self.expect(change, "plan is silent", wish, "")
            if change and wish.writer is not Writer.INGRESS_WITHOUT_ADDRESS:
                is_plain = change["verdict"] == "accepted" and not change["notes"]
                self.expect(change["verdict"] != "refused" or not self.is_given(wish), "plan refuses", wish, change)
                self.expect(not (self.is_owner and is_plain) or self.is_given(wish), "plan accepts", wish, change)

    def check_problems(self, *, asks: bool) -> list[Document]:
        """Return the list of problems. Expect in it all wishes that DNS does not give, and no others."""
        listed = self.run("records", "--problems", *["--dns"] * asks)
        problems = {(one["name"], one["type"] or "A"): one for one in listed.get("problems", ())}
        for wish in self._own.values():
            type_ = "A" if wish.writer is Writer.BAD_ENDPOINT else wish.type
            problem = problems.get((f"{wish.name}.{self.site.domain}", type_))
            if problem and problem["reason"] == "EndsWildcard":
                self.expect(self._has_dark_host(wish), "no host is dark", wish, problem)
            elif wish.writer is Writer.INGRESS_WITHOUT_ADDRESS and not (asks or self.is_owner):
                continue  # only a name server, or a record of somebody else, tells whether a wildcard answers
            else:
                self.expect(bool(problem) != self.is_given(wish), "records --problems", wish, problem)
        return list(listed.get("problems", ()))

    def _has_dark_host(self, wish: Wish) -> bool:
        below = wish.name.removeprefix("*")
        hosts = [one.name for one in self.wishes if one.name.endswith(below)] if below != wish.name else [wish.name]
        return any(not self.answer(host.removeprefix("_verify.")) for host in hosts)

    def check_wait(self, folder: Path) -> None:
        """Expect Live exactly for what resolves, and takes no host from a wildcard."""
        for goal in ("programmed", "resolvable"):
            for row in self.run("wait", "-f", folder, f"--for={goal}", "--timeout=1s")["objects"]:
                wish = self._own.get(row["owner"]["name"])
                if wish and row.get("problem") == "EndsWildcard":
                    self.expect(self._has_dark_host(wish), "no host is dark", wish, row)
                elif wish:
                    # `wait` waits for an object's address, because another record's answer may lead elsewhere.
                    has_address = wish.writer is not Writer.INGRESS_WITHOUT_ADDRESS
                    is_right = (row["state"] == "Live") == (has_address and self.is_given(wish))
                    self.expect(is_right, f"wait --for {goal}", wish, row)

    def check_console(self, problems: list[Document]) -> None:
        """Expect the same list on the start page."""
        with connect(self._flags) as cluster, repeat_connection(self._flags, self.site.team):
            shown = snapshot.read(Session(cluster.path, "", "", self.site.team, only_home=True), None).problems
        self.expect([one.as_json() for one in shown] == problems, "the console", len(shown), len(problems))

    def check_explanations(self, names: list[str]) -> None:
        """Expect that `explain` calls live only what resolves, and knows what answers for the other names."""
        with connect(self._flags) as cluster:
            view = read_view(cluster, self.site.team, None)
            for name in names:
                for servers in (None, ()):
                    found = diagnose(cluster, view, f"{name}.{self.site.domain}", "A", servers)
                    given = self.answer(name)
                    for one, _ in found.records:
                        is_given = bool(set(one.record.values) & set(given))
                        is_live = one.stopped is None and one.record.problem in {"", "EndsWildcard"}
                        self.expect(one.record.type != "A" or is_live == is_given, "explain", name, one.steps)
                    for other in found.others:
                        may_not_know = other.is_delegated or (servers is None and not self.is_owner)
                        is_right = other.answers == bool(given) and self._fits(name, other.values)
                        self.expect(may_not_know if other.answers is None else is_right, "explain", name, other.text)

    def _fits(self, name: str, values: Sequence[str]) -> bool:
        targets = [target.removesuffix(".") for target in self.answer(name, "CNAME")]
        return [*values] == (targets or self.answer(name))


def build_platform(site: Site, strangers: list[Wish]) -> Hosted:
    """Take over a zone with strangers' records, and give the team its rights and a pipeline."""
    hosted = site.hosted("bind", Bind, TTL)
    hosted.zone["metadata"]["annotations"] = {"dns.appthrust.io/list-unmanaged": "true"}
    allowed = hosted.zone["spec"]["allowedRecordSets"][0]["records"][0]
    allowed["name"]["pattern"] = f"[^{generated.REFUSED_LABEL[0]}].*"
    put(hosted.server, f"*.{generated.TARGET}", TTL, "A", "192.0.2.1")
    for wish in strangers:
        put(hosted.server, wish.name, TTL, wish.type, generated.as_answer(wish, site.domain))
    site.program(hosted.zone)
    site.connect(hosted)
    site.delegate(hosted)
    installation.definitions(site.kube, definitions())
    named = {"apiVersion": f"{RBAC}/v1", "metadata": {"namespace": site.team, "name": TENANT}}
    rules = [{"apiGroups": ["*"], "resources": ["recordsets", "ingresses", "dnsendpoints"], "verbs": ["*"]}]
    rules += [{"apiGroups": ["*"], "resources": ["zonegrants", "events", "services"], "verbs": ["get", "list"]}]
    binding = {"subjects": [{"kind": "User", "name": TENANT}], "roleRef": {"kind": "Role", "name": TENANT}}
    pipeline = {"type": "dns-api", "zones": {"refs": [{"namespace": site.name, "name": "bind"}]}}
    head = {
        "apiVersion": CLUSTER_DNS_PROVIDERS.api_version,
        "kind": "ClusterDNSProvider",
        "metadata": {"name": site.name},
    }
    site.apply(
        manifests.namespace(f"{site.name}-neighbour", manifests.TEAM_LABEL),
        named | {"kind": "Role", "rules": rules},
        named | {"kind": "RoleBinding", **binding},
        head | {"spec": pipeline},
    )
    return hosted


def await_verdicts(site: Site, namespace: str, number: int) -> None:
    """Wait until a namespace has so many RecordSets, and each is published or has failed."""

    def count_decided() -> int:
        statuses = [one.get("status", {}) for one in site.kube.list(DNS, "RecordSet", namespace)]
        conditions = [{(x["type"], x["status"]) for x in status.get("conditions", ())} for status in statuses]
        return sum(
            bool(one & {("Programmed", "True"), ("Stalled", "True"), ("Accepted", "False")}) for one in conditions
        )

    eventually(count_decided, lambda decided: decided == number, within=120 + NAMES / 4, pause=1, what="verdicts")


@pytest.mark.nightly("It repeats the stories of `make judge` on BIND.")
@pytest.mark.usefixtures("controllers")
def test_the_resolver_agrees_with_all_that_is_said(site: Site) -> None:
    names = generated.generate_names(NAMES)
    wishes = [*generated.generate_wishes(SEED, names)]
    hosted = build_platform(site, [wish for wish in wishes if wish.writer is Writer.STRANGER])
    manifest, neighbour = partial(generated.as_manifest, site=site, zone=hosted.zone), f"{site.name}-neighbour"
    others = site.apply(*(manifest(one, namespace=neighbour) for one in wishes if one.writer is Writer.NEIGHBOUR))
    own = [manifest(wish, namespace=site.team) for wish in wishes if wish.is_the_teams]
    (folder := site.folder / "manifests").mkdir()
    (folder / "all.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": own}))
    judges = [Judge(site, wishes, is_owner=is_owner) for is_owner in (True, False)]

    with sources(site.stack, site.folder), resolving_at(site.internet.resolvers[-1].port):
        await_verdicts(site, neighbour, len(others))
        plans = [judge.run("plan", "-f", folder) for judge in judges]
        site.apply(*own)
        written = {Writer.RECORD_SET, Writer.INGRESS, Writer.ENDPOINT}
        await_verdicts(site, site.team, sum(wish.writer in written for wish in wishes))
        outlast(NEW_OBJECT_SECONDS)
        for judge, plan in zip(judges, plans, strict=True):
            judge.check_plan(plan)
            judge.check_problems(asks=True)
            judge.check_console(judge.check_problems(asks=False))
            judge.check_wait(folder)
            judge.check_explanations(names)

    assert {judges[0].is_given(wish) for wish in wishes if wish.is_the_teams} == {True, False}
    assert not (faults := [fault for judge in judges for fault in judge.faults]), "\n".join([str(len(faults)), *faults])
