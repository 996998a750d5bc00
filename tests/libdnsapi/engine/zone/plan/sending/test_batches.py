"""Packing and isolating groups of changes."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from libdnsapi.engine.errors import Cause, Failure, ServiceError
from libdnsapi.engine.zone.model.changes import Affected, ChangeGroup
from libdnsapi.engine.zone.plan.sending.batches import first, in_order, pack
from libdnsapi.engine.zone.plan.sending.refused_batches import all_wait, denied, give_up, is_denied
from route53_controller.aws.codes import split_messages
from route53_controller.dialect import ROUTE53
from tests.libdnsapi.engine.zone.plan.builders import group, isolated, refusals
from tests.yardstick import least_seconds

PLENTY = 100_000
SIZES = st.lists(st.tuples(st.integers(1, 400), st.integers(1, 37)), min_size=1, max_size=40)


def sized(number: int, values: int, width: int) -> ChangeGroup:
    return group(f"n{number:04d}", *(f"{value:0{width}d}" for value in range(values)))


@pytest.mark.slow
@pytest.mark.spec("R53-WR-005")
@given(SIZES)
def test_batches_keep_to_the_limits_and_lose_nothing(sizes: list[tuple[int, int]]) -> None:
    groups = [sized(number, values, width) for number, (values, width) in enumerate(sizes)]
    sent = []
    while batch := pack(groups[len(sent) :], PLENTY, ROUTE53):
        elements, characters = ROUTE53.load(found for each in batch for found in each.record_sets)
        assert elements <= 1000
        assert characters <= 32_000
        sent += batch
    assert sent == groups


@pytest.mark.spec("R53-WR-005")
@pytest.mark.parametrize(
    ("changes", "record_sets", "sent"), [(PLENTY, PLENTY, 1000), (7, PLENTY, 7), (PLENTY, 7, 7), (0, 10, 0)]
)
def test_a_batch_has_a_thousand_elements_and_no_more_than_there_is_room_for(
    changes: int, record_sets: int, sent: int
) -> None:
    groups = [sized(number, 1, 7) for number in range(1001)]
    assert len(first(pack(groups, record_sets, ROUTE53), changes)) == sent


@pytest.mark.spec("R53-WR-005")
def test_characters_end_a_batch_too() -> None:
    groups = [group(f"n{number:03d}", "x" * 257) for number in range(200)]
    assert len(pack(groups, PLENTY, ROUTE53)) == 124


def test_those_with_the_fewest_waiting_changes_go_first() -> None:
    bulk = [group(f"n{number}") for number in range(3)]
    alone = replace(group("www"), affected=(Affected("other", "www"),))
    assert in_order([*bulk, alone], ROUTE53) == [alone, *bulk]


@pytest.mark.spec("R53-WR-006")
def test_targets_go_before_the_aliases_that_point_at_them() -> None:
    groups = [group("a", alias="b"), group("b", alias="c"), group("c")]
    batch = in_order(groups, ROUTE53)
    assert [each.name.split(".", maxsplit=1)[0] for each in batch] == ["c", "b", "a"]


def test_aliases_in_a_circle_do_not_stop_the_rest() -> None:
    groups = [group("x", alias="a"), group("a", alias="b"), group("b", alias="a"), group("d", alias="c"), group("c")]
    batch = in_order(groups, ROUTE53)
    names = [each.name.split(".", maxsplit=1)[0] for each in batch]
    assert names.index("c") < names.index("d")
    assert sorted(names) == ["a", "b", "c", "d", "x"]


BATCH = (group("www", "192.0.2.1"), group("bad", "300.1.1.1"), group("mail", '"unquoted'), group("alias", alias="lost"))
ILLEGAL = "FATAL problem: ARRDATAIllegalIPv4Address (Value is not a valid IPv4 address) encountered with '300.1.1.1'"


@pytest.mark.spec("R53-IB-002")
@pytest.mark.parametrize(
    ("message", "offender", "cause", "reason"),
    [
        (
            "Tried to create resource record set [name='www.example.com.', type='A'] but it already exists",
            "www",
            Cause.STALE,
            "ProviderConflict",
        ),
        (
            "Tried to delete resource record set [name='www.example.com.', type='A'] but the values provided do not "
            "match the current values",
            "www",
            Cause.STALE,
            "ProviderConflict",
        ),
        (
            "RRSet of type CNAME with DNS name www.example.com. is not permitted as it conflicts with other records "
            "with the same DNS name in zone example.com.",
            "www",
            Cause.OTHER,
            "ProviderConflict",
        ),
        (
            "RRSet of type CNAME with DNS name www.example.com. is not permitted at apex in zone example.com.",
            "www",
            Cause.MALFORMED,
            "ProviderConflict",
        ),
        (f"Invalid Resource Record: '{ILLEGAL}'", "bad", Cause.MALFORMED, "ProviderInvalidRequest"),
        (
            "The request contains an invalid set of changes for a resource record set 'A www.example.com.'",
            "www",
            Cause.OTHER,
            "ProviderInvalidRequest",
        ),
        (
            "Tried to create an alias that targets lost.example.com., type A in zone ZOURS, but the alias target name "
            "does not lie within the target zone",
            "alias",
            Cause.OTHER,
            "ProviderInvalidRequest",
        ),
    ],
)
def test_an_offender_is_found_in_route_53s_own_words(message: str, offender: str, cause: Cause, reason: str) -> None:
    isolation = isolated(BATCH, [message])
    assert [(o.group.name, o.cause, o.reason) for o in isolation.offences] == [
        (f"{offender}.example.com", cause, reason)
    ]
    assert [len(batch) for batch in isolation.batches] == [3]


@pytest.mark.spec("R53-IB-002")
@pytest.mark.parametrize(
    "value",
    [
        "0 foo \"name='www.example.com.', type='A'\"",
        "0 foo \"x'', Tried to create resource record set [name='www.example.com.', type='A'] has more than ''\"",
        '0 foo "DNS name www.example.com."',
        "0 foo \"'', RRSet of type A with DNS name www.example.com. has more than ''\"",
        '0 foo "an alias that targets lost.example.com."',
    ],
)
def test_a_value_that_speaks_like_route_53_accuses_nobody(value: str) -> None:
    """Its owner may be another tenant of the zone, and what is refused is quoted to the letter."""
    said = f"[Invalid Resource Record: 'FATAL problem: CAARRDATAIllegalTag (bad) encountered with '{value}'']"
    waiting = [(*BATCH, group("evil", value))]
    found = []
    while waiting:
        batch = waiting.pop()
        if any(each.name == "evil.example.com" for each in batch):
            isolation = isolated(batch, split_messages(said))
            found += [each.group.name for each in isolation.offences]
            waiting += isolation.batches
    assert found == ["evil.example.com"]


MASKED = "FATAL problem: InvalidCharacterString (bad) encountered with '\"account=[account]\"'"


@pytest.mark.spec("R53-IB-002")
@pytest.mark.parametrize(("others", "found"), [((), 1), (('"account=210987654321"',), 0)])
def test_a_value_with_an_id_in_it_is_found_where_only_one_can_be_meant(others: tuple[str, ...], found: int) -> None:
    batch = (*BATCH, group("id", '"account=123456789012"'), *(group("other", value) for value in others))
    isolation = isolated(batch, [MASKED])
    assert [each.group.name for each in isolation.offences] == ["id.example.com"] * found


@pytest.mark.parametrize(("message", "told"), [("cannot hold more", True), (MASKED, False), (f"'{ILLEGAL}'", False)])
def test_what_is_said_of_one_record_set_is_not_told_to_those_that_wait_with_it(message: str, told: bool) -> None:
    isolation = all_wait(BATCH, refusals(BATCH, message), ROUTE53)
    assert {(each.cause, message in each.message) for each in isolation.offences} == {(Cause.UNPROVEN, told)}
    assert len(isolation.offences) == len(BATCH)


def test_too_many_values_wait_for_an_edit() -> None:
    """Route 53's words where an account allows fewer values than others; they name nothing."""
    (refused_change,) = isolated(BATCH[:1], ["Cannot have more than 100 records in a RRSet."]).offences
    assert refused_change.cause is Cause.MALFORMED


MOMENT_SECONDS = 0.5
QUOTES = "encountered with '" * 100 + "'" * 2100 + "x"


@pytest.mark.parametrize(
    ("value", "reason"),
    [
        ("{}", "Tried to create resource record set [name='n{:04d}.example.com.', type='TXT'] but it already exists"),
        ("bad{}", "Invalid Resource Record: 'FATAL problem: Odd encountered with 'other{}'"),
        (QUOTES, "something is wrong with {}"),
    ],
)
def test_a_batch_with_a_thousand_reasons_is_read_in_a_moment(value: str, reason: str) -> None:
    """All zones share the event loop, and the texts are made of what anybody may have sent."""
    batch = [group(f"n{number:04d}", value.format(number)) for number in range(1000 if value is not QUOTES else 10)]
    names = [f"n{number:04d}.example.com." for number in range(1000)]
    answer = f"[{', '.join(reason.format(number) for number in range(1000))}]"
    assert least_seconds(lambda: isolated(batch, split_messages(answer, names)), MOMENT_SECONDS) < MOMENT_SECONDS


@pytest.mark.spec("R53-IB-002")
@pytest.mark.parametrize("told", ['"hello"', "hello"])
def test_a_value_is_found_with_its_quotes_and_without(told: str) -> None:
    words = f"Invalid Resource Record: 'FATAL problem: X (Y) encountered with '{told}''"
    isolation = isolated((group("text", '"hello"'), group("www")), [words])
    assert [refused_change.group for refused_change in isolation.offences] == [group("text", '"hello"')]


@pytest.mark.spec("R53-IB-003")
def test_what_a_full_zone_takes_goes_apart_from_what_grows_it() -> None:
    grows, shrinks = group("grows"), group("shrinks", removal=True)
    apart = ((shrinks,), (grows,))
    assert isolated((grows, shrinks), ["no idea"]).batches == apart
    assert give_up((grows, shrinks), (), ROUTE53).batches == apart
    alone = give_up((grows, group("too")), (), ROUTE53)
    assert alone.batches == ()
    assert len(alone.offences) == 2


@pytest.mark.spec("R53-IB-002")
def test_a_value_that_goes_accuses_nobody() -> None:
    bad, good = group("old", "300.1.1.1", removal=True), group("old", "192.0.2.1")
    edit = replace(good, before=bad.before)
    isolation = isolated((edit, group("www")), [f"Invalid Resource Record: '{ILLEGAL}'"])
    assert isolation.offences == ()
    assert isolation.batches == ((edit,), (group("www"),))


@pytest.mark.spec("R53-BU-008")
def test_who_is_denied_is_told_so_and_what_is_not_proven_stays_so() -> None:
    error = ServiceError(Failure.ACCESS_DENIED, "denied", forbidden=True)
    assert is_denied(error)
    assert not is_denied(replace(error, forbidden=False))
    assert not is_denied(replace(error, failure=Failure.THROTTLED))
    (proven,) = denied(isolated(BATCH[:1], ["no idea"]), error).offences
    assert (proven.cause, proven.reason) == (Cause.DENIED, "ProviderAccessDenied")
    assert {each.cause for each in denied(all_wait(BATCH, (), ROUTE53), error).offences} == {Cause.UNPROVEN}


@pytest.mark.spec("R53-IB-002")
def test_words_that_name_nothing_halve_the_batch() -> None:
    isolation = isolated(BATCH, ["no idea"])
    assert isolation.offences == ()
    assert [len(batch) for batch in isolation.batches] == [2, 2]
    last = isolated(BATCH[:1], ["no idea"])
    assert len(last.offences) == 1
    assert last.batches == ()
