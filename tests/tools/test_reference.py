from libdnsapi.api import names
from libdnsapi.api.advice.reasons import ACTORS, ADVICE, NOBODY, NOTHING
from libdnsapi.api.reasons import Reason
from libdnsapi.api.status import followers
from tools import reference
from tools.annotation_advice import ANNOTATIONS
from tools.api_overview import annotations_page
from tools.generated import drift
from tools.reason_advice import WHO


def test_the_committed_pages_are_what_the_models_say() -> None:
    assert drift(reference.files()) == []


def test_no_page_of_fields_is_left_from_a_kind_that_is_gone() -> None:
    assert set((reference.FOLDER / "fields").rglob("*.md")) <= reference.files().keys()


def test_every_reason_says_what_it_means_and_what_to_do() -> None:
    assert set(ADVICE) == set(Reason)
    assert all(advice.meaning.endswith(".") and advice.action.endswith(".") for advice in ADVICE.values())


def test_every_reason_has_a_row_that_says_who_acts() -> None:
    rows = [line for line in reference.conditions_page().splitlines() if line.count("|") == 5]
    told = {cells[1]: cells[3] for line in rows for cells in ([cell.strip() for cell in line.split("|")],)}

    assert {reason.value for reason in Reason} <= told.keys()
    assert {told[reason.value] for reason in Reason} == set(WHO)


def test_who_is_told_to_do_nothing_is_nobody_and_nobody_else() -> None:
    idle = {reason for reason, advice in ADVICE.items() if advice.action == NOTHING}

    assert set(ACTORS) == set(Reason)
    assert {ACTORS[reason] for reason in idle} == {NOBODY}


def test_every_reason_stands_in_a_table() -> None:
    listed = {
        str(reason) for table in reference.TABLES.values() for _, _, row in reference._rows(table) for reason in row
    }

    assert {reason.value for reason in Reason} == listed


def test_every_annotation_that_people_write_is_described() -> None:
    defined = vars(names) | vars(followers)
    annotations = {value for name, value in defined.items() if name.endswith("_ANNOTATION")}
    page = annotations_page()

    assert set(ANNOTATIONS) == annotations
    assert all(f"| `{name}` |" in page for name in annotations)
