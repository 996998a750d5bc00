"""What `kubectl dns check` says about cert-manager's issuers."""

from dataclasses import dataclass

import pytest

from kubectl_dns.commands.check import issuers
from kubectl_dns.terminal.errors import RequestError
from tests.libdnsapi.acme.objects import NAME, issuer, solver, zone
from tests.sources_controller.world import Document
from tests.webhook.objects import changed

MAIN = {"zoneRef": {"namespace": "dns", "name": "main"}}
HTTP = {"http01": {}}
GOOD = issuer("good", solver(MAIN, dnsZones=["example.com"]), uri="https://ca.example/account/7")


@dataclass
class Listing:
    """A cluster that answers each list with objects or with the status of an error."""

    clusterissuers: object
    issuers: object = ()

    def list(self, plural: str, _namespace: str = "", group: str = "", *_: str, **__: bool) -> object:
        """Answer or refuse."""
        if plural == "zones":
            return [zone(), zone("inside", status={"visibility": "Private"})]
        assert group == "cert-manager.io/v1"
        if isinstance(found := getattr(self, plural), int):
            raise RequestError("no", found)
        return found


def said(*lists: object) -> list[tuple[str, str]]:
    return [(one.result, one.message) for one in issuers.findings(Listing(*lists))]


def test_issuers_with_their_own_keys_pass() -> None:
    others = [issuer("http", HTTP, key="own"), {"metadata": {"name": "ca"}, "spec": {"ca": {}}}]
    assert said([GOOD, *others]) == [("ok", "1 ClusterIssuer uses the solver")]


@pytest.mark.parametrize(
    ("other", "words"),
    [
        (issuer("x", HTTP), "ClusterIssuer x shares its ACME account with good"),
        (
            issuer("x", solver(MAIN), HTTP | {"selector": {"dnsZones": [f"{NAME}."]}}, key="own"),
            f"[1]: cert-manager never matches {NAME}.",
        ),
        (issuer("x", solver(MAIN, dnsNames=[NAME.upper()])), "in lower case"),
        (issuer("x", solver(MAIN, dnsZones=[NAME]), HTTP), "ClusterIssuer x shares its ACME account with good"),
        (issuer("x", solver(MAIN), HTTP | {"selector": {"matchLabels": {"a": "b"}}}, key="own"), "by labels"),
        (issuer("x", solver()), "set config.zoneRef with its namespace"),
        (issuer("x", solver({"zoneRef": {"name": "main"}})), "set config.zoneRef with its namespace"),
        (issuer("x", solver({"zoneref": {}})), "mistake at config.zoneref"),
        (issuer("x", solver({"zoneRef": {"namespace": "dns", "name": "gone"}})), "Zone dns/gone does not exist"),
        (issuer("x", solver({"zoneRef": {"namespace": "dns", "name": "inside"}})), "is private"),
        (issuer("x", solver(MAIN, dnsZones=["example.org"])), "does not contain example.org"),
        (issuer("x", solver(MAIN | {"recordName": f"x.{NAME}"})), "can order any name"),
        (
            issuer("x", changed(solver(MAIN), dns01__webhook__solverName="dnsapi"), key="own"),
            "solverName: recordset",
        ),
    ],
)
def test_each_mistake_is_one_warning(other: Document, words: str) -> None:
    ((result, message),) = said([GOOD, other])
    assert (result, words in message) == ("wait", True), message


def test_an_issuer_with_a_copy_of_the_key_is_a_failure_that_shows_no_account() -> None:
    copy = changed(GOOD, metadata={"namespace": "team-b", "name": "copy"})
    ((result, message),) = said([GOOD], [copy])
    assert (result, "Issuer team-b/copy" in message, "account/7" in message) == ("fail", True, False)


@pytest.mark.parametrize(("lists", "result"), [((404,), "info"), ((403,), "unknown"), (([GOOD], 403), "unknown")])
def test_issuers_that_cannot_be_read_do_not_pass(lists: tuple, result: str) -> None:
    assert [one for one, _ in said(*lists)] == [result]
