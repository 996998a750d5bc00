"""Commands and fields in a message are shown as code, and what users wrote stays text."""

import pytest

from kubectl_dns.commands.ui.advice import mark_code
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.commands.ui.records import ZONE, record, refusal
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.memory_cluster import PUBLIC


@pytest.mark.parametrize(
    ("message", "shown"),
    [
        ("Set `spec.ttl`, or run `kubectl dns keep`.", "Set [spec.ttl], or run [kubectl dns keep]."),
        ("Now: kubectl dns confirm dns/example.com", "Now: [kubectl dns confirm dns/example.com]"),
        ("Run: kubectl dns check. Then wait.", "Run: [kubectl dns check]. Then wait."),
        (
            "Held: kubectl dns confirm a, or kubectl dns keep a",
            "Held: [kubectl dns confirm a], or [kubectl dns keep a]",
        ),
        ("Held: kubectl dns confirm a (or `keep`)", "Held: [kubectl dns confirm a] (or [keep])"),
        ("Check it (kubectl dns check), then", "Check it ([kubectl dns check]), then"),
        ("Run: kubectl dns set a TXT 'b, `c`'", "Run: [kubectl dns set a TXT &#39;b, `c`&#39;]"),
        ("  kubectl apply --filename undo.yaml", "  [kubectl apply --filename undo.yaml]"),
        ("Warning: kubectl applies this RecordSet.", "Warning: kubectl applies this RecordSet."),
        ("One ` and a`b`c stay.", "One ` and a`b`c stay."),
        ('It has "a \\" `b`: kubectl dns c", see `d`.', "It has &#34;a \\&#34; `b`: kubectl dns c&#34;, see [d]."),
        ("<b>`</code><i a='`&amp;", "&lt;b&gt;[&lt;/code&gt;&lt;i a=&#39;]&amp;amp;"),
        ("Run: kubectl dns <img src=x>", "Run: [kubectl dns &lt;img src=x&gt;]"),
        ("\x1b `\u202e{0}`", r"\x1b [\u202e{0}]"),
    ],
)
def test_only_code_gets_a_tag(message: str, shown: str) -> None:
    assert str(mark_code(message)) == shown.replace("[", '<code class="inline">').replace("]", "</code>")


def test_pages_show_code_in_messages_but_leave_values_alone(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    conditions = refusal("NotAllowedByZone", "Remove `<x-bad>` first.")
    refused = record("www", spec__type="TXT", spec__txt={"values": ["run `this`"]}, status__conditions=conditions)
    client = start(RecordedCluster(monkeypatch, PUBLIC, refused))

    for seen in (client.get(), client.get("name", name="www.example.com")):
        assert "<x-bad>" in [code.text for code in seen.root.iter("code")]
        assert "Remove <x-bad> first." in seen.text
        assert seen.root.find(".//x-bad") is None
    for view in ("names", "zone", "name"):
        assert '"run `this`"' in client.get(view, zone=ZONE, name="www.example.com").text
