"""Each page says what the command at its foot says."""

import json
from pathlib import Path

import pytest
import yaml

from e2e.plugin import without_backticks
from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.ui.memory import MOST_DRAFTS
from kubectl_dns.commands.ui.routes import PAGES
from kubectl_dns.shared.diagnosis import dns_queries
from libdnsapi.api.names import INVENTORY_LABEL
from libdnsapi.api.printable import printable
from libdnsapi.api.source_metadata.names import MANAGED_BY, MANAGED_BY_LABEL
from tests.apiserver.manifests import changed
from tests.kubectl_dns import follower_zones as followed
from tests.kubectl_dns.calls import PIECES, called
from tests.kubectl_dns.commands.ui.clients import Client, Start
from tests.kubectl_dns.commands.ui.records import ZONE, made_for, record, refusal
from tests.kubectl_dns.connection.requests import refuse
from tests.kubectl_dns.connection.rights import Fault
from tests.kubectl_dns.connection.writes import Write
from tests.kubectl_dns.histories import RecordedCluster, a, at, page, write
from tests.kubectl_dns.memory_cluster import claim
from tests.kubectl_dns.protected import DELAYING, DUE, ledger
from tests.kubectl_dns.teams import TeamCluster, deletion, event, grant

VIEWS = [path for method, path in PAGES if method == "GET"]


def shown_state(item: Document) -> str:
    return "Needs attention" if item["state"] == "Live" and item["problem"] else item["state"]


APPLIED = {"manager": "flux", "operation": "Apply", "time": at(0), "fieldsV1": {"f:spec": {"f:ttl": {}}}}
OBJECTS = (
    DELAYING,
    ledger(),
    grant(deletion()),
    record("api", "192.0.2.2", metadata__managedFields=[APPLIED]),
    record("api", "198.51.100.1", metadata__namespace="team-b", status__conditions=refusal("RecordSetConflict")),
    record("blog", "203.0.113.1", status__conditions=refusal("NotAllowedByZone")),
    record("old.sub", "203.0.113.2", status__warnings=[{"reason": "HiddenByDelegation", "message": "It is hidden."}]),
    record("shop", spec__type="CNAME", spec__cname={"target": "api.example.com"}),
    claim("lost", "typo", "203.0.113.3", status={"conditions": refusal("ZoneNotResolved")}),
    page(
        write(1, a(1), a(2), name="api.example.com", recordSet={"namespace": "team-a", "name": "api", "generation": 1})
    ),
    event("api", 1, "It was changed."),
)


@pytest.fixture(params=[RecordedCluster, TeamCluster], ids=["owner", "team"])
def client(start: Start, monkeypatch: pytest.MonkeyPatch, request: pytest.FixtureRequest) -> Client:
    return start(request.param(monkeypatch, *OBJECTS))


@pytest.fixture
def owner(start: Start, monkeypatch: pytest.MonkeyPatch) -> Client:
    return start(RecordedCluster(monkeypatch, *OBJECTS))


def test_start_lists_the_problems_zones_and_grants_of_the_commands(client: Client) -> None:
    seen = client.get()

    problems = {(one["name"], f"{shown_state(one)} {one['problem']}") for one in seen.json()["items"]}
    assert {(row[1], row[4]) for row in seen.table("Problems")} == problems != set()
    assert [(row[0], row[3], row[4].lower()) for row in seen.table("Zones")] == [
        (one["domain"], "Needs attention", ", ".join(f"{n} {state}" for state, n in one["records"].items()))
        for one in seen.json(1)["items"]
    ]
    assert seen.table("Grants") == [["example.com", ZONE, "", ".*", "A, AAAA, TXT"]]


@pytest.mark.parametrize("name", ["api.example.com", "blog.example.com", "www.[dns/typo]"])
def test_a_problem_leads_to_its_own_advice_for_the_same_actor(owner: Client, name: str) -> None:
    seen = owner.get()

    (actor,) = (row[0] for row in seen.table("Problems") if row[1] == name)
    assert f"Who can act: {actor}." in owner.get(seen.link(name)).text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fields", "first_labels"),
    [
        ({}, {"api", "blog", "old", "shop", "www"}),
        ({"q": " BLO "}, {"blog"}),
        ({"q": "api.example.com."}, {"api", "shop"}),
        ({"q": "*.sub.example.com"}, {"old"}),
        ({"q": "https://blog.example.com/a?b"}, {"blog"}),
        ({"q": "192.0.2.2"}, {"api"}),
        ({"q": "203.0.113.0/24", "zone": ZONE}, {"blog", "old"}),
        ({"type": "CNAME"}, {"shop"}),
        ({"state": "Leaving"}, {"www"}),
        ({"state": "Needs attention", "namespace": "team-a"}, {"blog", "old", "www"}),
        ({"q": "0/25"}, set()),
        ({"q": "team-a", "type": "A"}, {"api", "blog", "old", "www"}),
        ({"q": "ns/team-a", "type": "CNAME"}, {"shop"}),
        ({"q": "rset/blog"}, {"blog"}),
        ({"q": "team-a/old.sub"}, {"old"}),
    ],
)
def test_names_lists_what_records_finds(client: Client, fields: Document, first_labels: set[str]) -> None:
    seen = client.get("names", **fields)

    items = [one for number in range(len(seen.commands)) for one in seen.json(number)["items"]]
    rows = seen.table("Records")
    assert [[*row[:4], row[4].split()[0], row[5]] for row in rows] == [
        [
            one["name"],
            one["type"],
            str(one["ttl"]),
            " ".join(one["values"]),
            one["owner"]["namespace"],
            f"{shown_state(one)} {one['problem'] or ''}".strip(),
        ]
        for one in items
    ]
    assert {row[0].partition(".")[0] for row in rows} == first_labels


MAIL = record("mail", spec__type="TXT", spec__txt={"values": ["v=spf1 include:_spf.Example.net ip4:192.0.2.2 -all"]})


def test_a_search_finds_parts_of_values(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(RecordedCluster(monkeypatch, DELAYING, MAIL, record("api", "192.0.2.2")))

    def search(text: str, **filters: str) -> list[str]:
        rows = client.get("names", q=text, **filters).table("Matching values")
        return [row[0].partition(".")[0] for row in rows]

    for text in ("SPF", "example.net.", "v=spf1 include:", "-all", "192.0.2.2"):
        assert search(text) == ["mail"]
    assert search("192.0.2") == ["api", "mail"]
    assert search("192.0.2", type="A") == ["api"]
    assert search("spf", namespace="team-b") == search("") == []


@pytest.mark.parametrize("text", ['"quotes"', 'has "quotes" and a \\', '\\"quotes\\"'])
def test_a_search_finds_quotes_as_they_are_written_and_shown(
    start: Start, monkeypatch: pytest.MonkeyPatch, text: str
) -> None:
    quoting = record("note", spec__type="TXT", spec__txt={"values": ['it has "quotes" and a \\']})

    seen = start(RecordedCluster(monkeypatch, DELAYING, MAIL, quoting)).get("names", q=text)

    assert [row[0] for row in seen.table("Matching values")] == ["note.example.com"]


def test_an_object_that_may_not_be_read_leads_to_its_host(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(cluster := RecordedCluster(monkeypatch, *OBJECTS))
    cluster.faults = [Fault("/ingresses", 403, "raw")]

    text = client.get("name", name="ingress/team-a/web").text

    assert "you may not read Ingress team-a/web Explain its host name instead: kubectl dns explain HOST" in text
    assert called("explain", "api.example.com", "--no-dns", "-n", "team-a").status == 0


def test_a_preview_is_a_page_that_can_be_loaded_again(owner: Client) -> None:
    address = owner.post("preview", name="new.example.com", type="A", values="192.0.2.7").headers["Location"]
    refreshed = owner.get(owner.get(owner.get(address).link("Refresh")).headers["Location"])

    assert refreshed.manifest == owner.get(address).manifest
    assert refreshed.root.find(".//textarea[@name='values']").text.strip() == "192.0.2.7"
    for _ in range(MOST_DRAFTS):
        owner.post("preview", yaml="a")
    assert "no longer kept" in owner.get(address).text


@pytest.mark.parametrize(("name", "verdict"), [("made", "accepted"), ("denied", "refused")])
def test_no_manifest_is_offered_that_git_should_not_have(
    start: Start, monkeypatch: pytest.MonkeyPatch, name: str, verdict: str
) -> None:
    def admit(write: Write) -> tuple[str, ...]:
        if write.new["spec"]["name"] == "denied":
            raise refuse(403, 'admission webhook "recordsets.dns.appthrust.io" denied the request: No.')
        return ()

    made = changed(made_for("made", "Ingress/team-a/web"), metadata__labels={MANAGED_BY_LABEL: MANAGED_BY})
    rule = {
        "namespaces": {"selector": {"matchLabels": {"kubernetes.io/metadata.name": "team-a"}}},
        "records": [{"name": {"pattern": ".*"}, "types": ["A"]}],
    }
    client = start(RecordedCluster(monkeypatch, changed(DELAYING, spec__allowedRecordSets=[rule]), made, admit=admit))

    seen = client.submit("preview", name=f"{name}.example.com", type="A", values="192.0.2.7")

    assert seen.table("Changes")[0][0].startswith(verdict)
    assert "Manifest for Git" not in seen.text


def test_the_tree_has_a_row_for_each_record_and_for_each_rival(owner: Client) -> None:
    assert owner.get("zone", zone=ZONE).table("Tree of names") == [
        ["example.com", ""],
        ["api", "A", "192.0.2.2", "team-a", "Live"],
        ["api", "A", "198.51.100.1", "team-b", "Conflict RecordSetConflict"],
        ["blog", "A", "203.0.113.1", "team-a", "Refused NotAllowedByZone"],
        ["shop", "CNAME", "api.example.com", "team-a", "Live"],
        ["sub", ""],
        ["old", "A", "203.0.113.2", "team-a", "Needs attention HiddenByDelegation"],
        ["www", "A", "192.0.2.1", "team-a", "Leaving"],
    ]


def test_an_administrator_without_zones_is_not_sent_to_an_owner(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    text = start(RecordedCluster(monkeypatch)).get().text

    assert "This cluster has no Zone. kubectl dns init prints" in text
    assert "owner" not in text


def test_each_line_of_a_preview_is_one_text(owner: Client) -> None:
    seen = owner.submit("preview", name="new.example.com", type="TXT", values='v=spf1 -all\r\n"a" "b"\r\n-k=a; "b"')

    assert set(yaml.safe_load(seen.manifest)["spec"]["txt"]["values"]) == {"v=spf1 -all", "ab", '-k=a; "b"'}
    assert yaml.safe_load(seen.manifest) == yaml.safe_load(seen.run().out)


@pytest.mark.parametrize(("name", "typed", "ttl"), [("api.example.com", "", 77), ("rset/api", "1h", 3600)])
def test_a_preview_of_an_existing_record_is_an_edit(
    start: Start, monkeypatch: pytest.MonkeyPatch, name: str, typed: str, ttl: int
) -> None:
    cluster = RecordedCluster(monkeypatch, DELAYING, record("api", spec__ttl=77, metadata__labels={"app": "shop"}))
    seen = start(cluster, flags=["--context=prod"]).submit(
        "preview", name=name, type="A", values="192.0.2.9", ttl=typed
    )
    manifest = yaml.safe_load(seen.manifest)

    assert seen.table("Changes")[0][:2] == ["accepted", "change"]
    assert manifest["metadata"] == {"namespace": "team-a", "name": "api", "labels": {"app": "shop"}}
    assert (manifest["spec"]["ttl"], manifest["spec"]["a"]["addresses"]) == (ttl, ["192.0.2.9"])
    assert manifest["spec"] == yaml.safe_load(seen.run().out)["spec"]
    assert all(command.endswith(" --context=prod") for command in seen.commands)


def test_a_search_finds_unmanaged_records_or_says_that_it_lacks_them(
    start: Start, monkeypatch: pytest.MonkeyPatch
) -> None:
    counting = changed(DELAYING, status__unmanagedRecordSets=1)
    cluster = RecordedCluster(monkeypatch, counting)
    assert "and does not list them" in start(cluster).get("names", q="203.0.113.9").text

    entry = {"name": "legacy.example.com", "type": "A", "content": {"ttl": 60, "a": {"addresses": ["203.0.113.9"]}}}
    spec = {"zoneRef": {"name": "public"}, "provider": counting["spec"]["provider"], "page": 1, "pages": 1}
    metadata = {"namespace": "dns", "name": "one", "labels": {INVENTORY_LABEL: "public"}}
    inventory = {"metadata": metadata, "spec": spec | {"recordSets": [entry], "omitted": 0}}
    cluster.objects["zoneinventories", "dns", "one"] = inventory
    cluster.objects["zones", "dns", "public"]["metadata"]["annotations"] = {"dns.appthrust.io/list-unmanaged": "true"}
    client = start(cluster)

    row = ["legacy.example.com", "A", "60", "203.0.113.9"]
    assert client.get("names", q="203.0.113.0/24").table("Unmanaged records") == [row]
    assert "1 record set" in client.get("zone", zone=ZONE).text
    assert "is unmanaged in Zone" in client.get("name", name="legacy.example.com").text

    entry["leftOver"] = True
    cluster.objects["zones", "dns", "public"]["status"]["activePassive"] = {"role": "Active", "leftOver": 1}
    client = start(cluster)
    assert "left over from the cluster that published before" in client.get("names", q="203.0.113.9").text
    assert "1 record set is left over" in client.get("").text


@pytest.mark.parametrize("name", ["api.example.com", "www.example.com", "rset/team-a/lost", "free.example.com"])
def test_a_name_has_the_steps_of_explain_and_the_changes_of_history(client: Client, name: str) -> None:
    seen = client.get("name", name=name)

    explained, history = seen.json(), seen.json(1)
    steps = [step for one in explained["records"] for step in one["steps"]]
    assert seen.table("Steps") == [
        [s["result"], s["id"], ": ".join(filter(None, [s["reason"], without_backticks(s["message"])]))] for s in steps
    ]
    assert all(without_backticks(line) in seen.text for line in seen.run().err.splitlines())
    assert [row[0] for row in seen.table("Writes")] == [one["time"] for one in history["entries"]]
    assert [row[3] for row in seen.table("Events")] == [one["message"] for one in history["events"] or ()]


def test_the_owner_sees_old_and_new_values_and_the_manifest_of_undo(owner: Client) -> None:
    (row,) = owner.get("history", zone=ZONE).table("Writes")
    undo = owner.get(owner.get("name", name="api.example.com").link("Undo the last change…"))

    assert row[3:] == ["Edited", "Old 192.0.2.1 (ttl 300) New 192.0.2.2 (ttl 300)", "team-a"]
    assert undo.manifest == undo.run().out
    assert yaml.safe_load(undo.manifest)["spec"]["a"] == a(1)["a"]
    assert "server-side apply" in undo.text
    assert " ".join(without_backticks(undo.run().err).split()) in undo.text


def test_a_waiting_deletion_has_its_deadline_and_a_manifest_that_brings_it_back(client: Client) -> None:
    seen = client.get("deletions")
    undo = client.get(seen.link("Bring back"))

    assert [(row[0], row[4]) for row in seen.table("Deletions")] == [("www.example.com", f"{DUE} Leaving")]
    assert undo.manifest == undo.run().out
    assert yaml.safe_load(undo.manifest)["spec"]["name"] == "www"


@pytest.mark.parametrize("shape", ["manifests", "bind", "octodns", "json"])
def test_an_export_says_what_it_lacks_before_it_gives_the_commands_file(owner: Client, shape: str) -> None:
    seen = owner.get("export", zone=ZONE, format=shape)

    assert ["left out", "www.example.com", "A", "team-a"] in [row[:4] for row in seen.table("Notes")]
    assert owner.get(seen.link("Download")).body == seen.run().out


@pytest.mark.parametrize("page", ["names?q=old", "name?name=old.sub.example.com"])
def test_a_live_record_with_a_problem_is_neither_green_nor_called_live(client: Client, page: str) -> None:
    badges = (one for one in client.get(page).root.iter("span") if one.text in {"Live", "Needs attention"})
    assert [one.get("class") for one in badges] == ["badge yellow"]


@pytest.mark.parametrize(
    ("type_", "values"), [("A", "192.0.2.7\r\n\r\n192.0.2.8 "), ("TXT", "-a  b'"), ("MX", "10 mx.example.net")]
)
def test_a_preview_has_the_manifest_of_create_and_the_verdict_of_plan(
    client: Client, type_: str, values: str, tmp_path: Path
) -> None:
    seen = client.submit("preview", name="new.example.com", type=type_, values=values, ttl="1h")
    (file := tmp_path / "new.yaml").write_text(seen.manifest)

    assert yaml.safe_load(seen.manifest) == yaml.safe_load(seen.run().out)
    (change,) = json.loads(called("plan", "-f", file, "-n", "team-a", "-o", "json").out)["changes"]
    pasted = client.submit("preview", yaml="\ufeff" + seen.manifest.replace("\n", "\r\n"))
    verdict = change["verdict"] if change.get("nameChecked", True) else "accepted with notes"
    assert seen.table("Changes")[0][:2] == pasted.table("Changes")[0][:2] == [verdict, "create"]


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ({"type": "A", "name": "new.example.com", "values": " "}, "has no value"),
        ({"type": "A", "name": "new.example.org", "values": "192.0.2.1"}, "in no Zone that you can see"),
        ({"type": "A", "name": "rset/typo", "values": "192.0.2.1"}, "does not exist"),
        ({"yaml": "a:\n\tb: ["}, "line 2"),
        ({"type": "MX", "name": "example.com", "values": "mx.example.com"}, "such as: 10 mail.example.com"),
        ({"yaml": "kind: Secret"}, "has no Zone"),
        ({"yaml": yaml.safe_dump_all(record(f"r{number}") for number in range(101))}, "at most 100 objects"),
    ],
)
def test_a_mistake_in_a_preview_is_named_and_the_input_stays(owner: Client, fields: Document, message: str) -> None:
    seen = owner.submit("preview", **fields)

    assert message in seen.text
    assert [one.text[1:] for one in seen.root.iter("textarea")] == [fields.get("values", ""), fields.get("yaml", "")]


@pytest.mark.parametrize(
    ("servers", "page", "asked"), [(["127.0.0.1:5"], "", 0), (["127.0.0.1:5"], "1", 1), (None, "1", 0)]
)
def test_dns_is_asked_only_on_a_click_and_at_the_servers_of_the_command_line(
    start: Start, monkeypatch: pytest.MonkeyPatch, servers: list[str] | None, page: str, asked: int
) -> None:
    queries = []
    monkeypatch.setattr(dns_queries, "follow", lambda *given, **_: queries.append(given[2]) or ([], []))

    start(RecordedCluster(monkeypatch, *OBJECTS), servers=servers).get("name", name="api.example.com", dns=page)

    assert queries == [servers] * asked


@pytest.mark.slow
@pytest.mark.parametrize("page", VIEWS)
@pytest.mark.parametrize("home", ["team-a", "default"])
def test_every_page_says_what_the_user_may_not_read(
    start: Start, monkeypatch: pytest.MonkeyPatch, page: str, home: str
) -> None:
    seen = start(TeamCluster(monkeypatch, *OBJECTS), home).get(page, zone=ZONE, name="api.example.com")

    assert (
        f"You may not list {'RecordSets in namespace default' if home == 'default' else 'the RecordSets of all'}"
        in seen.text
    )
    assert not [
        claim
        for claim in ("0 record sets", "No record needs", "are no records", "No deletion waits", "team-b")
        if claim in seen.text
    ]


@pytest.mark.parametrize("page", VIEWS)
def test_a_lost_api_server_gives_a_message_on_every_page_until_it_is_back(owner: Client, page: str) -> None:
    owner.get()
    owner.api.cluster.faults = [Fault("/", 500, "connection refused")]
    seen = owner.get(page, zone=ZONE, name="api.example.com")
    owner.api.cluster.faults = []

    assert (seen.status, seen.root.find(".//table")) == (503, None)
    assert "connection refused" in seen.text
    assert owner.get(owner.get(seen.link("Refresh")).headers["Location"]).status == 200


HOSTILE = "\"'></textarea></pre></title><x-bad onbad=1>{{ 7*7 }}&amp;" + "".join(PIECES[:25])


@pytest.mark.parametrize("kind", [RecordedCluster, TeamCluster])
def test_markup_and_control_characters_in_objects_stay_text(
    start: Start, monkeypatch: pytest.MonkeyPatch, kind: type
) -> None:
    text, warnings = {"ttl": 1, "txt": {"values": [HOSTILE]}}, [{"reason": HOSTILE, "message": HOSTILE}]
    allowed = [{"name": {"pattern": HOSTILE}, "types": [HOSTILE]}]
    rules = [{"namespaces": {"selector": {"matchLabels": {HOSTILE: HOSTILE}}}, "records": allowed}]
    member = {"spec__setIdentifier": HOSTILE, "spec__options": {"failover": HOSTILE}, "status__warnings": warnings}
    objects = (
        changed(DELAYING, spec__allowedRecordSets=rules, status__warnings=warnings, status__nameServers=[HOSTILE]),
        changed(grant(deletion()), spec__records=allowed),
        ledger({"type": "TXT", **text, "setIdentifier": HOSTILE}),
        record("www", spec__type="TXT", spec__txt=text["txt"], status__conditions=refusal(HOSTILE, HOSTILE), **member),
        record("odd", status__fqdn=f"{HOSTILE}.example.com"),
        claim("lost", HOSTILE, spec__name=HOSTILE, status={}),
        page(write(1, text, text, type="TXT")),
        event("www", 1, HOSTILE),
    )
    client = start(kind(monkeypatch, *objects))

    pages = {view: client.get(view, zone=ZONE, name="www.example.com") for view in VIEWS}

    for seen in pages.values():
        assert seen.status < 500
        assert seen.root.find(".//x-bad") is None
        assert seen.body.replace("\n", "").isprintable()
    for view in ("", "names", "name", "zone"):
        assert printable(HOSTILE) in "".join(pages[view].root.itertext())


@pytest.mark.slow
@pytest.mark.parametrize(
    "field", ["q", "name", "zone", "namespace", "type", "state", "page", "draft", "format", "values", "ttl", "yaml"]
)
def test_markup_in_a_request_stays_text(owner: Client, field: str) -> None:
    fields = {"zone": ZONE, "name": "www.example.com", "type": "TXT", "values": "x", field: HOSTILE}

    for seen in (*(owner.get(view, **fields) for view in VIEWS), owner.submit("preview", **fields)):
        assert seen.status < 500
        assert seen.root.find(".//x-bad") is None


def test_a_signed_zone_shows_its_state_and_the_ds_to_copy(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    signing = {"state": "Ready", "message": "It is signed.", "ds": [f"1 13 2 {'ab' * 32}"]}
    following = record("lab", spec__type="DS", spec__rdata={"fromZone": {"name": "lab"}}, status__ds=[])
    client = start(RecordedCluster(monkeypatch, changed(DELAYING, status__dnssec=signing), following))

    seen = client.get("zone", zone=ZONE)

    assert "DNSSEC Ready. It is signed." in seen.text
    assert [seen.root.find(".//dd//pre").text] == seen.json()["items"][0]["dnssec"]["ds"]
    assert "DNSSEC Ready" in client.get().table("Zones")[0][-1]
    assert client.get("names").table("Records")[0][3] == "The child Zone offers no DS."


def test_copies_appear_only_with_their_follower_and_its_state(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    client = start(RecordedCluster(monkeypatch, followed.LEADER, followed.FOLLOWER, followed.ORIGINAL, followed.COPY))
    overview = client.get("zone", zone="dns/second").text

    assert "Behind, 412 equal, 2 differing follows dns/public" in client.get().text
    assert "Zone dns/second follows dns/public: Behind" in client.get().text
    assert "No record needs attention" not in client.get().text
    assert all(words in overview for words in ("1 record set", "@ A: alias", "is paused", "for the registrar"))
    assert followed.COPY_NAME not in client.get("names").body
    assert followed.COPY_NAME in client.get("names", zone="dns/second").body
