"""No template, however it is written, takes long or grows large; and nothing but TemplateError comes out."""

import weakref

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from libdnsapi.sources.objects.target_from import parse_reference
from libdnsapi.sources.templates import LimitError, ParseError, TemplateError, parse
from libdnsapi.sources.templates.template import PARSED_LONG
from libdnsapi.sources.templates.values import MAX_OUTPUT
from tests.yardstick import least_seconds

DATA = {"a": ["x" * 100] * 200, "s": "y" * 60_000, "n": 7, "m": {"k": {"k": {"k": "v"}}}, "null": None}
DATA |= {"long": "é" * 700_000, "percents": "%%" * 30_000, "zeros": "%" + "0" * 1_000_000 + "%"}
PIECES = st.sampled_from(
    [
        *(
            "{{",
            "}}",
            "{{- ",
            " -}}",
            " ",
            "|",
            "(",
            ")",
            ",",
            ":=",
            "=",
            ".",
            "$",
            "$x",
            '"a"',
            "`b`",
            "'c'",
            "1",
            "-2.5",
        ),
        *(".a", ".s", ".n", ".m.k", ".null", "{{end}}", "{{else}}", "{{if .a}}", "{{range .a}}", "{{with .s}}"),
        *("{{range 999}}", "{{break}}", "{{continue}}", "{{ $x := .s }}", "{{ $x = print $x $x }}", "{{ .s }}"),
        *("printf", "print", "len", "index", "replace", "eq", "lt", "and", "or", "not", "fromJson", "toLower", "text"),
        *('"%999999999d"', '"%*d"', '"%s%s%s%s"', "slice", "nil", "true", "/* c */", "\n", "é"),
    ]
)

TOO_MUCH = [
    "{{ range .a }}{{ range $.a }}{{ range $.a }}x{{ end }}{{ end }}{{ end }}",
    "{{ range 1000000000 }}{{ end }}",
    '{{ printf "%1000000d" 1 }}',
    '{{ printf "%.1000000f" 1.5 }}',
    '{{ printf "%*d" 1000000 1 }}',
    '{{ replace "y" "zzzz" .s }}',
    "{{ print .s .s }}",
    "{{ .s }}{{ .s }}",
    "{{ $x := .s }}{{ range 20 }}{{ $x = print $x $x }}{{ end }}",
    "{{ range 200 }}{{ toLower $.s }}{{ end }}",
    "{{ range .a }}{{ $.a }}{{ end }}",
    '{{ $x := "ab" }}{{ range 64 }}{{ $x = replace "a" "aa" $x }}{{ end }}',
    '{{ fromJson "' + "[" * 450 + "]" * 450 + '" }}',
    '{{ printf "%v" (fromJson `' + '{"a":' * 1000 + "1" + "}" * 1000 + "`) }}",
    "{{ range 1000 }}{{ $x := len $.long }}{{ end }}",
    "{{ range 900 }}{{ $x := index $.long 0 }}{{ end }}",
    '{{ range 800 }}{{ $x := printf "%.1x" $.long }}{{ end }}',
    '{{ printf "%q" .long }}',
    "{{ range 15 }}{{ $x := printf $.percents }}{{ end }}",
    "{{ range 1000 }}{{ $x := printf $.zeros }}{{ end }}",
]


@pytest.mark.parametrize("source", TOO_MUCH)
@pytest.mark.spec("TF-BE-027")
def test_too_much_work_or_too_large_a_value_ends_in_a_limit_error(source: str) -> None:
    with pytest.raises(LimitError):
        parse(source).render(DATA)


@pytest.mark.parametrize("source", TOO_MUCH)
@pytest.mark.spec("TF-BE-027")
def test_the_bounds_are_reached_within_fifty_milliseconds(source: str) -> None:
    """Processor time, by the pace of the machine."""
    template = parse(source)

    def reach() -> None:
        with pytest.raises(LimitError):
            template.render(DATA)

    assert least_seconds(reach, 0.05) < 0.05


@pytest.mark.parametrize("source", ["(" * 5000, "{{" + "(" * 200 + "1" + ")" * 200 + "}}", "{{if 1}}" * 100])
@pytest.mark.spec("TF-BE-028")
def test_deep_nesting_is_refused(source: str) -> None:
    with pytest.raises(ParseError):
        parse(source if "{{" in source else "{{" + source)


def test_a_field_beside_deeply_nested_json_can_be_read() -> None:
    data = {"text": '{"port": 80, "deep": ' + "[" * 1000 + "]" * 1000 + "}"}

    assert parse('{{ printf "%.1f" (fromJson .text).port }}').render(data) == "80.0"


def test_the_edits_of_a_long_template_do_not_all_stay_in_memory() -> None:
    first = weakref.ref(parse_reference("services/a#" + "x" * 1000).template)

    for edit in range(PARSED_LONG):
        parse_reference("services/a#" + "x" * 1000 + str(edit))

    assert first() is None


@pytest.mark.spec("TF-BE-028")
def test_a_long_template_is_refused() -> None:
    with pytest.raises(ParseError):
        parse("x" * 20_000)


@pytest.mark.slow
@settings(max_examples=400, deadline=None)
@given(st.lists(PIECES, max_size=30).map("".join))
@pytest.mark.spec("TF-BE-028")
def test_any_text_gives_a_bounded_output_or_a_template_error(source: str) -> None:
    try:
        output = parse(source).render(DATA)
    except TemplateError:
        return
    assert len(output.encode()) <= MAX_OUTPUT


@settings(max_examples=200, deadline=None)
@given(st.text(max_size=60).map(lambda text: "{{" + text + "}}"))
@pytest.mark.spec("TF-BE-028")
def test_any_action_gives_a_bounded_output_or_a_template_error(source: str) -> None:
    try:
        output = parse(source).render(DATA)
    except TemplateError:
        return
    assert len(output.encode()) <= MAX_OUTPUT
