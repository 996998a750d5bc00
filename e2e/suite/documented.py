"""What the quickstart and the manual's pages tell users to apply, and what that publishes."""

import re

import yaml

from e2e.kube import Document
from e2e.pages import section
from e2e.stack.layout import ROOT
from e2e.suite import manifests

ZONE = "quickstart.example.com."
EXPECTED = {
    (f"www.{ZONE}", "A"): {"192.0.2.10", "192.0.2.11"},
    (f"www.{ZONE}", "AAAA"): {"2001:db8::10"},
    (ZONE, "TXT"): {'"v=spf1 include:_spf.example.net ~all"'},
    (f"blog.{ZONE}", "CNAME"): {f"www.{ZONE}"},
    (ZONE, "MX"): {"10 mail1.example.net.", "20 mail2.example.net."},
    (ZONE, "CAA"): {'0 issue "letsencrypt.org"'},
    (f"labs.{ZONE}", "NS"): {"ns1.example.net.", "ns2.example.net."},
    (ZONE, "A"): {"ALIAS dualstack.quickstart-1234567890.us-east-1.elb.amazonaws.com."},
}
ROW = re.compile(r"^\| ([A-Z]+) \| `(.+?)` \| `(.+)` \|$", re.MULTILINE)
PAGE = ROOT / "docs" / "how-to" / "restore.md"


def examples(team: str) -> dict[str, Document]:
    """Return the manual's example of each record type, as a RecordSet of the team."""
    rows = ROW.findall(section((ROOT / "docs/teams/records.md").read_text(), "Record types"))
    specs = (yaml.safe_load(f"type: {type_}\nname: {name}\nttl: 300\n{body}") for type_, name, body in rows)
    return {one["type"]: manifests.record_set(team, one["type"].lower(), {"name": "zone"}, one) for one in specs}
