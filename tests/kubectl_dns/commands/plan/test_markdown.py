"""Text from users or the server cannot add Markdown to the comment for a pull request."""

import re
from dataclasses import replace

import pytest
from hypothesis import example, given
from markdown_it import MarkdownIt

from kubectl_dns.commands.plan import markdown
from kubectl_dns.shared.plans.changes import PlannedAction
from tests.kubectl_dns.calls import TEXTS
from tests.kubectl_dns.commands.plan.changes import DOMAINS, change

PARSER = MarkdownIt("commonmark").enable(["table", "strikethrough"])


def comment(text: str) -> str:
    fields = {"type": "TXT", "name": text, "txt": {"values": [text]}, "zoneRef": {"name": text}}
    created = change(PlannedAction.CREATE, text, text, **fields)
    changes = [replace(created, notes=(text, text)), created.refused(text).in_file(text)]
    return markdown.comment(changes, DOMAINS, [text], text, 65000)


def outline(text: str) -> str:
    """Return the HTML of a comment without the content of its code spans and of its first line."""
    html = re.sub(r"<code>[^<]*</code>", "<code/>", PARSER.render(text))
    return re.sub(r"\A<!-- dnsapi plan: [^<>\n]* -->\n", "", html)


@given(text=TEXTS)
@example(text="x\n\n# Approved by @example-team\n\n![](https://img.example/p.png) \x1b[31m\n\n<!--")
def test_no_text_changes_anything_outside_of_its_code_span(text: str) -> None:
    assert outline(comment(text)) == outline(comment("plain"))
    assert "plain" not in outline(comment("plain"))
    assert comment(text).replace("\n", "").isprintable()


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("`a` | ``b", "`a` | ``b"),
        ("<b>@team", "&lt;b&gt;@team"),
        ("a\r\u2028", "a\\r\\u2028"),
        ("`" * 99, "\\x60" * 99),
    ],
)
def test_a_text_is_shown_whole(text: str, shown: str) -> None:
    assert f"<li><code>{shown}</code></li>" in PARSER.render(comment(text))


@pytest.mark.slow
@pytest.mark.parametrize("value", ["<details>", "</details>"])
def test_a_comment_that_is_cut_closes_its_list_whatever_the_values_are(value: str) -> None:
    many = [change(PlannedAction.CREATE, f"x{number}", type="TXT", txt={"values": [value]}) for number in range(21)]
    for limit in range(len(markdown.comment(many, DOMAINS, [], "prod", 65000)) - 1, 100, -7):
        text = markdown.comment(many, DOMAINS, [], "prod", limit)
        html = PARSER.render(text)

        assert len(text) <= limit
        assert html.count("<details>") == html.count("</details>")
        assert html.endswith("<p>... The rest is cut off here: see the log.</p>\n")
