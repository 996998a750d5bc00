"""Asserts that the open page agrees with the `-o json` of a command."""

from e2e.browser.person import Person
from e2e.kube import Document
from e2e.plugin import without_backticks

NEEDS_ATTENTION = "Needs attention"
"""What the console writes in place of Live if there is a problem."""


def records(person: Person, items: list[Document]) -> None:
    """Compare a list of records, in its order."""
    rows = person.table("Records", "Name", "Type", "TTL", "Values", "State", "Owner")
    assert [(*row[:-1], row[-1].split()[0]) for row in rows] == [
        (
            one["name"],
            one["type"],
            str(one["ttl"]),
            " ".join(one["values"]),
            _state(one),
            one["owner"]["namespace"],
        )
        for one in items
    ]


def problems(person: Person, options: str = "") -> None:
    """Compare the problems of the start page."""
    found = person.json(f"records --problems {options}")
    expected = [(one["name"], one["owner"]["namespace"], _state(one)) for one in found["items"]]
    for problem in found["problems"]:
        about = problem["object"]
        if about["kind"] != "RecordSet":
            expected.append((problem["name"], f"{about['kind']} {_key(about)}", problem["reason"]))
    assert sorted(person.table("Problems", "Name", "Owner", "State")) == sorted(expected)


def zones(person: Person) -> None:
    """Compare the Zones of the start page."""
    items = person.json("zones --all-namespaces")["items"]
    rows = sorted(person.table("Zones", "Domain", "Zone", "State", "Protection", "RecordSets"))
    troubled = [problem["zone"] for problem in person.json("records --problems --all-namespaces")["items"]]
    assert [row[:-1] for row in rows] == [
        (
            one["domain"],
            _key(one["zone"]),
            NEEDS_ATTENTION if one["zone"] in troubled else one["state"],
            one["deletionDelay"],
        )
        for one in items
    ]
    counts = [{f"{number} {state}" for state, number in one["records"].items()} for one in items]
    assert [set(row[-1].lower().split(", ")) for row in rows] == counts


def grant(person: Person, table: str) -> None:
    """Compare the names and types that a team may use."""
    (found,) = person.json("zones")["grants"]
    expected = [(rule["name"]["pattern"], ", ".join(rule["types"])) for rule in found["records"]]
    assert person.table(table, "Names (pattern)", "Types") == expected


def explanation(person: Person, arguments: str) -> None:
    """Compare the steps and the advice of a name."""
    found = person.json(f"explain {arguments}")
    steps = [
        (one["result"], one["id"], without_backticks(f"{one['reason']}: {one['message']}").removeprefix(": "))
        for one in found["steps"]
    ]
    assert person.table("Steps", "Result", "Step", "Detail") == steps
    for action in found["actions"]:
        assert without_backticks(f"{action['who']}. {action['text']}") in person.text


def writes(person: Person, arguments: str) -> None:
    """Compare a history. The page has the newest write first."""
    entries = reversed(person.json(f"history {arguments}")["entries"])
    expected = [(one["name"], one["type"], one["cause"], one["recordSet"]["namespace"]) for one in entries]
    assert person.table("Writes", "Name", "Type", "Cause", "Owner") == expected


def deletions(person: Person, items: list[Document]) -> None:
    """Compare the waiting deletions with those among these records."""
    expected = [(one["name"], " ".join(one["values"]), one["deletionDueAt"]) for one in items if one["deletionDueAt"]]
    rows = person.table("Deletions", "Name", "Values", "Due")
    assert sorted((name, values, due.split()[0]) for name, values, due in rows) == sorted(expected)


def plan(person: Person, manifests: str) -> None:
    """Compare the verdicts and notes of a preview."""
    changes = person.json("plan --filename -", manifests)["changes"]
    expected = []
    for change in changes:
        has_notes = change["verdict"] == "accepted" and (change["notes"] or not change.get("nameChecked", True))
        expected.append(("accepted with notes" if has_notes else change["verdict"], change["action"]))
    assert person.table("Changes", "Verdict", "Action") == expected
    for note in (note for one in changes for note in one["notes"]):
        assert without_backticks(note) in person.text


def _key(reference: Document) -> str:
    return f"{reference['namespace']}/{reference['name']}"


def _state(record: Document) -> str:
    word = NEEDS_ATTENTION if record["state"] == "Live" and record["problem"] else record["state"]
    return f"{word} {record['problem'] or ''}".strip()
