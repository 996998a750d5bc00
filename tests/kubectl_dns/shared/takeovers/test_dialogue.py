"""The one dialogue of `take-over` and `activate`: what is folded, and what an answer or a code covers."""

import re
from collections.abc import Callable
from copy import deepcopy
from itertools import count

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.takeovers import survey
from libdnsapi.testing.items import a
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.activate.clusters import ACTIVE, PASSIVE, Served, entry, group, unprogrammed
from tests.kubectl_dns.commands.restore.ledgers import UNIT
from tests.kubectl_dns.memory_cluster import claim

BLUE, GREEN = "A (TTL 60, 192.0.2.10)", "A (TTL 60, 198.51.100.20)"
SPF = 'TXT (TTL 300, "v=spf1 include:mail.example.net -all")'
HOSTS = {"a", "b", "c", "d"}
LATER = "2030-01-01T00:00:00Z"


def row(name: str, *, at: str = "", **offer: object) -> Document:
    """Return the entry of a name that moves from blue to green. `at` is when it was first compared."""
    made = entry(name, **{"found": BLUE, "wanted": GREEN} | offer)
    if at:
        made["conditions"] = [condition | {"lastTransitionTime": at} for condition in made["conditions"]]
    return made


STRANGERS = [row("spf", found=SPF, wanted='TXT (TTL 60, "abc")'), row("vpn", found="A (TTL 300, 203.0.113.99)")]
ROWS = [*map(row, sorted(HOSTS)), *STRANGERS]


class Owner:
    """Runs one of the two commands in a cluster with some rows."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, command: str) -> None:
        self.monkeypatch = monkeypatch
        self.command = command
        self.cluster = Served(monkeypatch)
        self.questions: list[str] = []

    def have(self, *entries: Document) -> None:
        objects = group(*entries)
        if self.command == "take-over":
            conflicts = [one | {"conditions": _as_conflict(one["conditions"]), "waitsFor": None} for one in entries]
            objects = group(*conflicts, role=ACTIVE)
        self.cluster.objects = _index(objects)

    def run(self, *arguments: str) -> Ended:
        return called(self.command, "--timeout=0", *arguments)

    def read_codes(self) -> tuple[str, str]:
        """Return the code of the only fold, and that of the whole list."""
        fold, whole = re.findall(r"\w{12}-\w+", self.run("--dry-run").err)
        return fold, whole

    def read_code(self, words: str) -> str:
        """Return the code in the line that begins with these words."""
        (line,) = [line for line in self.run("--dry-run").err.splitlines() if line.startswith(f"The code for {words}")]
        return line.split()[-1]

    def answer(self, answers: str, meanwhile: Callable[[], None] = lambda: None, switch: str = "y") -> Ended:
        """Give these answers about rows, and `switch` to the question whether to activate the cluster."""
        left = list(answers)

        def confirm(question: str, **_: object) -> bool:
            if not self.questions:
                meanwhile()
            self.questions.append(question)
            return (switch if question.startswith("Activate") else left.pop(0)) == "y"

        self.monkeypatch.setattr("sys.stdin.isatty", lambda: True)
        self.monkeypatch.setattr("click.confirm", confirm)
        ended = self.run()
        assert left == []
        return ended

    @property
    def taken(self) -> set[str]:
        return set().union(*self.cluster.confirmed) - {PASSIVE["token"]}


def _as_conflict(conditions: list[Document]) -> list[Document]:
    return [conditions[0], conditions[1] | {"reason": "ProviderConflict"}]


def _index(objects: list[Document]) -> dict:
    return {(f"{one['kind'].lower()}s", "dns", "public"): deepcopy(one) for one in objects}


@pytest.fixture(params=["activate", "take-over"])
def owner(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Owner:
    made = Owner(monkeypatch, request.param)
    made.have(*ROWS)
    return made


def test_a_thousand_names_fit_one_screen_and_the_first_yes_leaves_the_strangers_alone(owner: Owner) -> None:
    names = {f"h{number}" for number in range(1000)}
    missing = [entry(f"new{number}", "PassiveMissing") for number in range(30 * (owner.command == "activate"))]
    owner.have(*map(row, names), *STRANGERS, *missing)

    listed = owner.run("--dry-run")
    assert len((listed.out + listed.err).splitlines()) <= 24
    assert f"1000 differ, {BLUE} -> {GREEN}" in listed.out
    assert [SPF in line for line in listed.out.splitlines()[-6:]] == [False, True, False, False, False, False]

    ended = owner.answer("ynn")
    assert (ended.status, owner.taken) == (1, names)
    assert "Left out 2, unchanged at the provider: spf.example.com A, vpn.example.com A." in ended.err


ANSWERS = {
    "yyy": (0, {*HOSTS, "spf", "vpn"}),
    "yny": (1, {*HOSTS, "vpn"}),
    "nnnn": (1, set()),
}


@pytest.mark.parametrize("answers", ANSWERS)
def test_each_other_row_has_its_own_question(answers: str, owner: Owner) -> None:
    assert (owner.answer(answers).status, owner.taken) == ANSWERS[answers]


@pytest.mark.parametrize("owner", ["activate"], indirect=True)
def test_a_no_to_the_switch_withdraws_every_yes(owner: Owner) -> None:
    assert (owner.answer("yyn", switch="n").status, owner.cluster.confirmed) == (1, [])
    assert owner.questions[-1] == "Activate this cluster, and take over 5 of 6?"


CDN, BALANCER = "A (alias d111abc.cloudfront.net)", "A (alias lb1-12345.us-east-1.elb.amazonaws.com)"
BEHIND_CDN, OF_CLUSTER, EQUAL = {"www", "shop", "img"}, {"origin", "admin", "grafana", "argo"}, {"mx", "ns"}
TWO_FOLDS = [
    *(row(name, found=CDN) for name in sorted(BEHIND_CDN)),
    *(row(name, found=BALANCER) for name in sorted(OF_CLUSTER)),
    *(row(name, found=f"A ({name})", wanted=None) for name in sorted(EQUAL)),
]


def test_each_fold_has_a_question_that_names_its_old_value(owner: Owner) -> None:
    owner.have(*TWO_FOLDS)
    ended = owner.answer("y" + "nn" + "y")

    assert (ended.status, owner.taken) == (1, EQUAL | OF_CLUSTER)
    equal, cdn, _, balancer = owner.questions[:4]
    assert equal == "Take over the 2 equal rows?"
    assert cdn.startswith(f"Take over the 3 rows with the old value {CDN} at img.example.com, shop.example.com, www")
    assert balancer.startswith(f"Take over the 4 rows with the old value {BALANCER} at ")


def test_each_fold_has_a_code(owner: Owner) -> None:
    owner.have(*TWO_FOLDS)
    equal, cdn, balancer = map(owner.read_code, ("the 2 equal", f"the 3 rows with the old value {CDN}", "the 4 rows"))
    for codes, status, taken in (
        ([balancer], 1, OF_CLUSTER),
        ([balancer[:12], equal], 1, OF_CLUSTER | EQUAL),
        ([equal, cdn, balancer], 0, OF_CLUSTER | EQUAL | BEHIND_CDN),
    ):
        owner.have(*TWO_FOLDS)
        owner.cluster.confirmed.clear()
        assert (owner.run(*(f"--confirm={code}" for code in codes)).status, owner.taken) == (status, taken)


def test_a_folds_code_outlasts_changes_of_the_list(owner: Owner) -> None:
    owner.have(*TWO_FOLDS)
    code = owner.read_code("the 4 rows")
    without_admin = [found for found in TWO_FOLDS if found["recordSetName"] != "admin"]
    owner.have(*without_admin, row("pr-1", found=BALANCER, at=LATER))
    owner.run("--confirm", code)
    assert owner.taken == OF_CLUSTER - {"admin"}


@pytest.mark.parametrize("number", [1, 20])
def test_an_edit_does_not_bring_a_row_of_another_fold_under_the_code_of_equal_rows(number: int, owner: Owner) -> None:
    names = {f"same{place}" for place in range(number)}
    equal = [row(name, wanted=None) for name in names]
    owner.have(*equal, *(row(name, found=CDN) for name in BEHIND_CDN))
    code = owner.read_code(f"the {number} equal")
    owner.have(*equal[1:], row("www", found=CDN, wanted=None))
    owner.run("--confirm", code)
    assert owner.taken == {found["recordSetName"] for found in equal[1:]}


def test_a_code_for_several_old_values_names_them(owner: Owner) -> None:
    owner.have(*TWO_FOLDS, STRANGERS[0])
    told = owner.run("--dry-run").err
    assert f"The code for the 9 folded rows alone, replacing 2 different old values ({CDN}; {BALANCER}): " in told
    assert f"10 of 10 as listed, replacing 3 different old values ({CDN}; {BALANCER}; {SPF}), run" in told

    owner.run("--confirm", owner.read_code("the 9 folded"))
    assert owner.taken == OF_CLUSTER | EQUAL | BEHIND_CDN


def test_a_folded_row_can_be_left_out(owner: Owner) -> None:
    ended = owner.answer("ny" + "ynyy" + "nn")
    assert (ended.status, owner.taken) == (1, HOSTS - {"b"})


SIX = [{"token": "six", "type": "AAAA", "found": "AAAA (2001:db8::1)"}]
FOLDS = {
    "two that agree": ([row("a"), row("b")], 2),
    "three": ([row("a"), row("b"), row("c")], 0),
    "another TTL": ([row("a"), row("b"), row("c", found="A (TTL 300, 192.0.2.10)")], 3),
    "values that are cut": ([row(name, found="TXT (…abc…)") for name in "abc"], 3),
    "a foreign marker": ([*map(row, "abc"), row("d", markerOwners=["other"])], 1),
    "equal": ([row(name, found=f"A ({name})", wanted=None) for name in "abc"], 0),
    "dual stack": ([row(name, otherTypes=SIX) | {"recordSetNamespace": "dns"} for name in "abc"], 0),
    "one dual stack": ([*map(row, "abc"), row("d", otherTypes=SIX) | {"recordSetNamespace": "dns"}], 1),
}


@pytest.mark.parametrize(("entries", "single"), FOLDS.values(), ids=FOLDS)
def test_only_equal_rows_and_common_changes_are_folded(entries: list[Document], single: int, owner: Owner) -> None:
    owner.have(*entries)
    for flags, shown in (([], single), (["--all"], len(entries))):
        listed = owner.run("--dry-run", "--replace-other-types", *flags).out
        assert len(re.findall(r"^  \w{12}  ", listed, re.MULTILINE)) == shown


def test_a_name_that_keeps_a_ttl_of_its_own_is_folded_too(owner: Owner) -> None:
    hosts = [row(name, valuesDigest="blue to green") for name in sorted(HOSTS)]
    www = row("www", found="A (TTL 1, 192.0.2.10)", wanted="A (TTL 1, 198.51.100.20)", valuesDigest="blue to green")
    other = row("other", found="A (TTL 60, 203.0.113.7)", valuesDigest="another address to green")
    owner.have(*hosts, www, other, *STRANGERS)
    owner.answer("yy" + "nnn")
    assert owner.taken == {*HOSTS, "www"}
    assert owner.questions[0] == "Take over the 1 row with the old value A (TTL 1, 192.0.2.10) at www.example.com?"


def test_each_code_covers_its_rows(owner: Owner) -> None:
    fold, whole = owner.read_codes()
    (vpn,) = re.findall(r"(\w{12})  differs  vpn", owner.run("--dry-run").out)
    for codes, status, taken in (
        ([fold], 1, HOSTS),
        ([fold, vpn], 1, {*HOSTS, "vpn"}),
        ([whole], 0, {*HOSTS, "spf", "vpn"}),
        ([whole[:12]], 0, {*HOSTS, "spf", "vpn"}),
    ):
        owner.have(*ROWS)
        owner.cluster.confirmed.clear()
        assert (owner.run(*(f"--confirm={code}" for code in codes)).status, owner.taken) == (status, taken)


def test_a_code_with_any_wrong_digit_changes_nothing(owner: Owner) -> None:
    _, whole = owner.read_codes()
    for place in (0, 14, 22, len(whole) - 1):
        mistyped = f"{whole[:place]}{'1' if whole[place] == '0' else '0'}{whole[place + 1 :]}"
        assert (owner.run("--confirm", mistyped).status, owner.cluster.confirmed) == (1, [])


EVERY = {*HOSTS, "spf", "vpn"}
MEANWHILE = {
    "a new name at the same load balancer": ([*ROWS, row("pr-1", at=LATER)], EVERY, "pr-1"),
    "a new stranger": ([*ROWS, row("ftp", found="A (203.0.113.7)")], EVERY, "ftp"),
    "most of a fold is gone": (ROWS[3:], {"d", "spf", "vpn"}, ""),
    "a single row is gone": (ROWS[:-1], EVERY - {"vpn"}, ""),
    "a folded row is edited": ([row("a", token="2", wanted="A (198.51.100.7)"), *ROWS[1:]], EVERY - {"a"}, "a"),  # noqa: S106 — no secret
    "a single row joins the fold": ([*ROWS[:-1], row("vpn", token="2")], EVERY - {"vpn"}, "vpn"),  # noqa: S106 — no secret
}


@pytest.mark.parametrize("asks", [False, True], ids=["code", "terminal"])
@pytest.mark.parametrize("change", MEANWHILE)
def test_the_unchanged_rows_go_on_and_the_rest_is_listed(change: str, owner: Owner, *, asks: bool) -> None:
    entries, taken, rest = MEANWHILE[change]
    if asks:
        ended = owner.answer("yyy" + "n" * bool(rest), lambda: owner.have(*entries))
    else:
        _, whole = owner.read_codes()
        owner.have(*entries)
        ended = owner.run("--confirm", whole)

    assert (ended.status, owner.taken) == (int(bool(rest)), taken)
    assert re.findall(r"Left out 1, unchanged at the provider: ([\w-]+)", ended.err) == [rest] * bool(rest)


def test_a_second_yes_takes_a_new_row_over(owner: Owner) -> None:
    ended = owner.answer("yyyy", lambda: owner.have(*ROWS, row("pr-1", at=LATER)))
    assert (ended.status, owner.taken) == (0, {*EVERY, "pr-1"})


def test_a_code_does_not_cover_records_that_were_taken_over_and_lost_again(owner: Owner) -> None:
    fold, _ = owner.read_codes()
    owner.have(*(row(name, at=LATER, token=f"{name}-again") for name in HOSTS))
    assert (owner.run("--confirm", fold).status, owner.cluster.confirmed) == (1, [])


def test_the_waiting_ends_while_teams_keep_applying(owner: Owner) -> None:
    numbers = count()
    unit = owner.cluster.objects[UNIT]

    def apply_next(_: float) -> None:
        """Decide the last RecordSet, and add one that has no result."""
        number = next(numbers)
        assert number < 4 * survey.OPEN_LOOKS
        name = f"pr-{number}"
        owner.cluster.objects["recordsets", "team-a", "latest"] = changed(claim(name), status={})
        unit["spec"]["recordSets"].append(a(name) | {"recordSetNamespace": "dns", "recordSetName": name})
        unit["status"]["recordSets"] += [
            {"recordSetNamespace": "dns", "recordSetName": name, "conditions": unprogrammed("ProviderConflict")}
        ]

    apply_next(0)
    owner.monkeypatch.setattr("time.sleep", apply_next)
    ended = called(owner.command, "--dry-run")
    assert (ended.status, "--confirm" in ended.err) == (0, True)


@pytest.mark.parametrize("owner", ["take-over"], indirect=True)
def test_take_over_warns_before_it_takes_traffic_from_an_active_cluster(owner: Owner) -> None:
    zone = owner.cluster.objects["zones", "dns", "public"]
    del zone["spec"]["activePassive"]
    zone["status"]["warnings"] = [{"reason": "OtherClusterActive", "message": "Cluster green is active."}]

    told = owner.run("--dry-run").err

    assert "a takeover takes traffic from another cluster. Cluster green is active." in told
    assert "deletion-policy" not in told
