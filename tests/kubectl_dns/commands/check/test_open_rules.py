"""`check` warns of a stored rule that gives all namespaces power over each other's names."""

from kubectl_dns.commands.check import findings
from kubectl_dns.commands.init.teams import build_open_rule
from kubectl_dns.terminal import manual
from tests.kubectl_dns.commands.check.installation import Listed
from tests.libdnsapi._acme.objects import zone


def test_only_the_zone_that_lets_everybody_delegate_is_named() -> None:
    widened = build_open_rule()
    widened["records"][0]["types"].append("NS")
    zones = [zone("plain", "example.org", [build_open_rule()]), zone("widened", "example.net", [widened])]

    (finding,) = findings.open_rules(Listed({"zones": zones}), "dns")

    assert finding.result == "wait"
    assert "dns/widened" in finding.message
    assert "lets every namespace delegate another team's name with NS" in finding.message
    assert "Write safe rules" in manual.page(finding.page)
