"""`set --add` and `--remove`, and the warnings before a write. Printed commands are run."""

import io
import shlex
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.shared.diagnosis.offers import SAMPLES
from libdnsapi.api.advice.admission_warnings import NOT_ACCEPTED_NOW
from libdnsapi.dns import shown_values
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.set.records import CONTRIBUTORS, SOURCES, of_type
from tests.kubectl_dns.exported import LIVE
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim
from tests.libdnsapi.dns.keys import DKIM_KEY

WWW, SPF = "www.example.com", "v=spf1 mx -all"


class Server(MemoryCluster):
    """Each write is live at once, and `rivals` write before it."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document) -> None:
        super().__init__(monkeypatch, PUBLIC, *objects, admit=lambda _: self.warnings)
        self.before_write = self._let_rival_write
        self.settle = self._publish
        self.rivals = list[Callable[[], object]]()
        self.warnings: tuple[str, ...] = ()

    def _let_rival_write(self) -> None:
        if self.rivals:
            self.rivals.pop()()

    def _publish(self) -> None:
        namespace, name = self.writes[-1].split()[1].split("/")
        stored = self.objects["recordsets", namespace, name]
        seen = {"observedGeneration": stored["metadata"]["generation"]}
        stored["status"] = {"conditions": [condition | seen for condition in LIVE]}

    def list_values(self, name: str = "www", type_: str = "TXT") -> list[str]:
        specs = (one["spec"] for one in self.objects.values() if one["kind"] == "RecordSet")
        (spec,) = (one for one in specs if (one["name"], one["type"]) == (name, type_))
        return [text.strip('"') for text in shown_values.values(spec)]


@pytest.fixture(autouse=True)
def _skip_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kubectl_dns.shared.edits.progress.PAUSE_SECONDS", 0)


def with_texts(*texts: str, name: str = "www") -> Document:
    return changed(of_type("TXT", txt={"values": list(texts)}, name=name), status__fqdn=f"{name}.example.com")


def run(*words: str) -> Ended:
    return called(*words, "--namespace=team-a", "--context=prod")


def run_printed(done: Ended, label: str) -> None:
    (line,) = (line for line in done.err.splitlines() if line.startswith(label))
    words = shlex.split(line.partition(": kubectl dns ")[2])
    assert ("--context=prod" in words, called(*words).status) == (True, 0)


def test_each_record_of_ten_vendors_takes_one_command_and_loses_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    server, plain = Server(monkeypatch, with_texts(SPF, "mine=1")), [("www", "TXT", "mine=1")]
    vendors = yaml.safe_load(Path(__file__).with_name("vendors.yaml").read_text())
    for records in vendors.values():
        for record in records:
            name, type_, value = record.replace("@", "www").replace("KEY", DKIM_KEY).split(" ", 2)
            done = run("set", f"{name}.example.com", type_, value, "--add", "--strict")
            assert (done.status, "Warning" in done.err) == (0, False), done.err
            if name != "www" or "spf" not in value:
                plain.append((name, type_, value))

    assert [value for name, type_, value in plain if value not in server.list_values(name, type_)] == []
    (policy,) = (text for text in server.list_values() if "spf" in text)
    assert policy == (
        "v=spf1 mx include:_spf.google.com include:spf.protection.outlook.com include:zohomail.com include:icloud.com "
        "include:spf.mailjet.com include:spf.improvmx.com include:spf.forwardemail.net include:spf.titan.email -all"
    )


@pytest.mark.parametrize(
    ("type_", "value"),
    [
        ("A", "192.0.2.99"),
        ("AAAA", "2001:DB8:0::99"),
        ("TXT", "it's \\ $(id);"),
        ("TXT", "k" * 300),
        ("MX", "7 B.example."),
        ("CAA", "0 issue b.example"),
        ("NS", "b.example"),
        ("SRV", "1 1 1 b.example"),
    ],
)
def test_a_value_is_added_once_and_removed_once(monkeypatch: pytest.MonkeyPatch, type_: str, value: str) -> None:
    server = Server(monkeypatch, of_type(type_, **SAMPLES[type_]))
    old = server.list_values(type_=type_)

    added, *others = (run("set", WWW, type_, value, flag) for flag in ("--add", "--add", "--remove", "--remove"))
    assert [(done.status, done.out.split()[1]) for done in others] == [
        (0, "unchanged"),
        (0, "changed"),
        (0, "unchanged"),
    ]
    run_printed(others[1], "To take it back")
    assert server.list_values(type_=type_)[:-1] == old
    run_printed(added, "To take it back")
    assert (server.list_values(type_=type_), "--remove" in added.err) == (old, True)


@pytest.mark.parametrize(
    ("old", "new", "merged", "told"),
    [
        ("mx -all", "include:a.example ~all", "mx include:a.example -all", "does not take ~all"),
        ("+MX include:A.example. ~all", "mx a a include:a.example", "+MX include:A.example. a ~all", "merged"),
        ("redirect=a.example", "mx -all", "mx redirect=a.example", "does not take -all"),
        ("-ip4:192.0.2.1 -all exp=a.example", "mx", "-ip4:192.0.2.1 mx -all exp=a.example", "merged"),
        ("-all", "redirect=a.example", "include:a.example -all", "does not take redirect="),
        ("-all", "mx -all", "mx -all", "merged"),
    ],
)
def test_create_offers_a_merged_policy_with_a_way_back(
    monkeypatch: pytest.MonkeyPatch, old: str, new: str, merged: str, told: str
) -> None:
    server = Server(monkeypatch, with_texts(f"v=spf1 {old}", "mine=1"))
    added = run("set", WWW, "TXT", f"v=spf1 {new}", "--add")
    run_printed(added, "To take it back")
    assert (server.list_values(), told in added.err) == ([f"v=spf1 {old}", "mine=1"], True)

    refused = run("create", WWW, "TXT", f"v=spf1 {new}")
    run_printed(refused, "To add")
    assert (server.list_values(), merged in refused.err) == ([f"v=spf1 {merged}", "mine=1"], True)


@pytest.mark.parametrize("command", ["create", "set --add"])
@pytest.mark.parametrize(
    ("name", "old", "new"),
    [("_dmarc", "v=DMARC1; p=none", "v=DMARC1; p=reject"), ("k._domainkey", "v=DKIM1; p=", f"p={DKIM_KEY}")],
    ids=["DMARC", "DKIM"],
)
def test_other_policies_can_only_be_replaced(
    monkeypatch: pytest.MonkeyPatch, command: str, name: str, old: str, new: str
) -> None:
    server = Server(monkeypatch, with_texts(old, "mine=1", name=name))

    refused = run(*command.split(), f"{name}.example.com", "TXT", new)

    assert (refused.status, server.writes) == (1, [])
    run_printed(refused, "To replace")
    assert server.list_values(name) == ["mine=1", new]


@pytest.mark.parametrize(
    ("stored", "typed", "told"),
    [
        (with_texts("a"), "TXT a --remove", "kubectl delete recordset www --namespace team-a --context=prod"),
        (with_texts("a"), "MX 1 a.example --remove", "has no RecordSet"),
        (with_texts("a"), "TXT a --add --remove", "either"),
        (with_texts(SPF), "TXT 'v=spf1 include: a.example' --add", "cannot merge"),
        (with_texts(SPF), "TXT 'v=spf1 -mx' --add", "another qualifier"),
        (with_texts(SPF, "v=spf1 a"), "TXT include:a.example --add", "has 2 SPF policies"),
        (with_texts(f"v=spf1{' a' * 10}"), "TXT include:a.example --add --strict", "11 terms"),
        (of_type("CNAME", **SAMPLES["CNAME"]), "CNAME a.example --add", "only one value"),
        (claim("www", metadata__labels=SOURCES, metadata__annotations=CONTRIBUTORS), "A 192.0.2.9 --add", "Ingress"),
    ],
)
def test_a_refusal_names_its_cause(monkeypatch: pytest.MonkeyPatch, stored: Document, typed: str, told: str) -> None:
    server = Server(monkeypatch, stored)

    done = run("set", WWW, *shlex.split(typed))

    assert told in done.err
    assert (bool(done.status), server.writes) == (True, [])


@pytest.mark.parametrize("old", [[], [with_texts("v=spf1 -all")]])
@pytest.mark.parametrize("moment", ["before the write", "during the wait"])
def test_two_people_who_add_at_once_both_keep_theirs(
    monkeypatch: pytest.MonkeyPatch, old: list[Document], moment: str
) -> None:
    server = Server(monkeypatch, *old)
    rivals: list[Callable[[], object]] = [lambda: run("set", WWW, "TXT", "v=spf1 a -all", "--add")]
    if moment == "before the write":
        server.rivals = rivals
    else:
        monkeypatch.setattr("time.sleep", lambda _: rivals and rivals.pop()())

    done = run("set", WWW, "TXT", SPF, "--add", "--wait")

    assert done.status == 0
    assert server.list_values() in (["v=spf1 a mx -all"], ["v=spf1 mx a -all"])


@pytest.mark.parametrize(
    ("typed", "told"),
    [
        (f"set {WWW} TXT mine=1", "removes the SPF policy"),
        (f"set {WWW} TXT '{SPF}' --remove", "removes the SPF policy"),
        (f"set {WWW} TXT '{SPF}'", 'removes the text "mine=1"'),
        (f"set {WWW} TXT 'v=spf1 a -all'", "lacks mx"),
        (f"""set {WWW} TXT '"{SPF}"' '"mine=1"' '"v=spf1 a"'""", "this has 2"),
        ("create a.example.com TXT 'v=DMARC1; p=none'", "at _dmarc"),
        ("create _verify.shop.apps.example.com TXT abc", "will not answer for shop.apps.example.com"),
        (f"create {WWW} TXT 'v=spf1 a'", "v=spf1 mx a -all"),
    ],
)
def test_a_dry_run_in_the_client_warns(monkeypatch: pytest.MonkeyPatch, typed: str, told: str) -> None:
    wildcard = claim("all", spec__name="*.apps", status__fqdn="*.apps.example.com")
    Server(monkeypatch, with_texts(SPF, "mine=1"), wildcard)

    done, strict = (run(*shlex.split(typed), "--dry-run=client", *flags) for flags in ([], ["--strict"]))

    assert (done.status, strict.status, told in done.err) == (0, 1, True)


@pytest.mark.parametrize(
    ("old", "typed"), [("code=1", "code=2"), ("one", "two"), (SPF, "'v=spf1 a mx ~all'"), ("'old mistake'", "b --add")]
)
def test_an_ordinary_edit_passes_strict(monkeypatch: pytest.MonkeyPatch, old: str, typed: str) -> None:
    Server(monkeypatch, with_texts(old))

    assert run("set", WWW, "TXT", *shlex.split(typed), "--strict").status == 0


@pytest.mark.parametrize("typed", [f"set {WWW} TXT code", "create a.example.com TXT code"])
@pytest.mark.parametrize(
    ("answer", "flag", "status"), [("y", "", 0), ("n", "", 1), ("n", "--yes", 0), ("", "", 0), ("y", "--strict", 1)]
)
def test_harm_needs_a_yes_only_at_a_terminal(
    monkeypatch: pytest.MonkeyPatch, typed: str, answer: str, flag: str, status: int
) -> None:
    server = Server(monkeypatch, with_texts(SPF))
    server.warnings = ("from admission",)
    monkeypatch.setattr("sys.stdin", io.StringIO(f"{answer}\n"))
    monkeypatch.setattr("sys.stdin.isatty", lambda: bool(answer))

    done = run(*typed.split(), *flag.split())

    assert (done.status, len(server.writes), done.err.count("from admission")) == (status, 1 - status, 1)


def test_add_creates_nothing_that_would_be_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    server = Server(monkeypatch)
    server.warnings = (f"{NOT_ACCEPTED_NOW}it belongs to RecordSet team-b/www.",)

    done = run("set", WWW, "TXT", "code", "--add")

    assert (done.status, server.writes, "team-b/www" in done.err) == (1, [], True)


def test_an_import_warns_of_a_broken_text_and_passes_strict(tmp_path: Path) -> None:
    (file := tmp_path / "a.zone").write_text('$ORIGIN example.com.\na 60 TXT "v=spf1 nclude:a.example"\n')

    done = called("import", file, "--zone=dns/z", "--domain=example.com", "--strict")

    assert (done.status, "not a valid SPF term" in done.err) == (0, True)


def test_a_new_dmarc_policy_warns_if_it_ends_the_reports(monkeypatch: pytest.MonkeyPatch) -> None:
    Server(monkeypatch, with_texts("v=DMARC1; p=none; rua=mailto:d@example.com", name="_dmarc"))

    done = run("set", "_dmarc.example.com", "TXT", "v=DMARC1; p=reject", "--strict")

    assert (done.status, "lacks rua=" in done.err) == (1, True)


def test_the_way_back_from_a_first_value_deletes_the_record(monkeypatch: pytest.MonkeyPatch) -> None:
    Server(monkeypatch)

    assert "whole record: kubectl delete recordset www.example.com-txt" in run("set", WWW, "TXT", "a", "--add").err
