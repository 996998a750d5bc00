"""`name.except` narrows its own entry, at little cost, and a wrong exception never leaves a name open unnoticed."""

import pytest

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import AllowedRecordSetsRule, NamePattern
from libdnsapi.rules.access.patterns import matches_fully
from libdnsapi.rules.access.policy import NAME_EXCEPTED, NAME_NOT_ALLOWED, TYPE_NOT_ALLOWED, covers, policy_refusal
from libdnsapi.rules.warnings.pattern_advice import warn_of_names


def names(pattern: str, *exceptions: str) -> NamePattern:
    return NamePattern.model_validate({"pattern": pattern, "except": exceptions})


def refuse(name: str, *entries: tuple[NamePattern, str]) -> str | None:
    records = [{"name": given.to_json(), "types": [type_]} for given, type_ in entries]
    rule = {"namespaces": {"selector": {"matchLabels": {"dns": "yes"}}}, "records": records}
    return policy_refusal([AllowedRecordSetsRule.model_validate(rule)], {"dns": "yes"}, name, RecordType.A, "shop")


@pytest.mark.parametrize(
    ("exceptions", "name", "is_covered"),
    [
        ((), "www", True),
        (("www", "mail"), "www", False),
        (("www", "mail"), "www2", True),
        (("www", "mail"), "a.mail", True),
        (("a|ab", "^c$"), "ab", False),
        (("a|ab", "^c$"), "c", False),
        (("(?i)A", "B"), "b", True),
        ((r"\Qa.b", r"\Qc\E", "d"), "a.b", False),
        ((r"\Qa.b", r"\Qc\E", "d"), "d", False),
        (("(?P<x>a)", "(?P<x>b)"), "b", False),
        (("@", r"\*"), "*", False),
    ],
)
def test_each_exception_matches_a_whole_name_by_itself(exceptions: tuple[str], name: str, is_covered: bool) -> None:
    assert covers(names(".*", *exceptions), name) is is_covered


@pytest.mark.spec("CORE-BY-016")
def test_an_exception_narrows_only_its_own_entry() -> None:
    narrowed = names("[a-z]+", "www", "a1"), "A"

    assert refuse("blog", narrowed) is None
    assert refuse("www", narrowed) == NAME_EXCEPTED
    assert refuse("a1", narrowed) == NAME_NOT_ALLOWED
    assert refuse("www", narrowed, (names("www"), "A")) is None
    assert refuse("www", narrowed, (names("www"), "TXT")) == TYPE_NOT_ALLOWED


def test_an_exception_stays_when_a_placeholder_gets_its_value() -> None:
    own = names(r"(.+\.)?{namespace}", r"admin\..+"), "A"

    assert (refuse("www.shop", own), refuse("admin.shop", own)) == (None, NAME_EXCEPTED)


@pytest.mark.parametrize("wrong", ["(", "*.apps", r"admin\.{namespace}", "{label:team}", "a)|(b"])
def test_an_exception_that_was_stored_past_admission_closes_its_entry(wrong: str) -> None:
    entry = names(".*", "www", wrong)

    assert not covers(entry, "blog")
    assert "this entry allows no name" in "".join(warn_of_names("name", entry, ()))


def test_a_thousand_exceptions_cost_one_match(monkeypatch: pytest.MonkeyPatch) -> None:
    asked = []

    def note_match(pattern: str, text: str) -> bool:
        asked.append(text)
        return matches_fully(pattern, text)

    monkeypatch.setattr("libdnsapi.rules.access.exceptions.matches_fully", note_match)
    entry = names(".*", *(rf"(.+\.)?team-{number}" for number in range(1000)))

    assert (covers(entry, "blog"), covers(entry, "www.team-999")) == (True, False)
    assert asked == ["blog", "www.team-999"]


def test_exceptions_that_are_too_large_together_all_apply() -> None:
    entry = names(".*", *(f"{number}-[a-z]{{1,900}}" for number in range(50)))

    assert [covers(entry, name) for name in ("0-a", "49-a", "50-a")] == [False, False, True]


@pytest.mark.parametrize(
    ("text", "said"),
    [
        *((full, "ends with the Zone's domain") for full in ("www.example.com", r"www\.example\.com\.")),
        ("www[.]example[.]com", "ends with the Zone's domain"),
        ("example.com", "the domain itself is @"),
        ("shop-*", "any text is .*"),
        ("WWW", "capital letter"),
        ("www, mail", "a comma"),
        ("bücher", "Punycode"),
        (r"www\.", "ends with a dot"),
        ("{team}", "matches no name"),
        *((right, "") for right in ("www", "@", r"\*", "(?i)WWW", r"[A-Za-z]{1,3}\D", r"(?P<Name>a)\pL", r".+\.apps")),
    ],
)
def test_a_pattern_and_an_exception_get_the_same_warning(text: str, said: str) -> None:
    for entry, path in ((names(text), "name.pattern "), (names(".*", "mail", text), "name.except[1] ")):
        warnings = list(warn_of_names("name", entry, ("example.com",)))

        assert [warning.startswith(path) and said in warning for warning in warnings] == [True] * bool(said)


def test_a_long_list_with_one_mistake_gets_few_warnings() -> None:
    entry = names(".*", *(f"{number}.example.com" for number in range(1000)))

    assert len(list(warn_of_names("name", entry, ("example.com",)))) == 3
