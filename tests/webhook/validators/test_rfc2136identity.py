"""Names that DNS cannot hold are refused. An edit that stops Zones gets a warning."""

import pytest
from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject
from tests.webhook.objects import changed, creation, dns_provider, update
from tests.webhook.validators.requests import admitted
from webhook.answer import message

IDENTITY: JsonObject = {
    "apiVersion": "rfc2136.dns.appthrust.io/v1alpha1",
    "kind": "Rfc2136Identity",
    "metadata": {"namespace": "platform", "name": "bind", "generation": 1},
    "spec": {"server": "ns1.example.net", "tsig": {"keyName": "dnsapi", "secretRef": {"name": "key", "key": "secret"}}},
}
CONFIG = {"rfc2136-host": "ns1.example.net", "rfc2136-tsig-keyname": "dnsapi", "rfc2136-zone": "example.com"}


def pipeline(**settings: str) -> JsonObject:
    config = CONFIG | {f"rfc2136-{name.replace('_', '-')}": value for name, value in settings.items()}
    return dns_provider(spec__type="rfc2136", spec__config=config)


@pytest.mark.parametrize(
    ("document", "path"),
    [
        (changed(IDENTITY, spec__tsig__keyName="a..b"), "spec.tsig.keyName"),
        (changed(IDENTITY, spec__tsig__keyName="k" * 64), "spec.tsig.keyName"),
        (changed(IDENTITY, spec__server="a..b:53"), "spec.server"),
        (changed(IDENTITY, spec__transferFrom="[1::2::3]"), "spec.transferFrom"),
        (pipeline(tsig_keyname="a..b"), "spec.config.rfc2136-tsig-keyname"),
        (pipeline(tsig_keyname="k." * 130), "spec.config.rfc2136-tsig-keyname"),
        (pipeline(host="a..b"), "spec.config.rfc2136-host"),
    ],
)
def test_a_name_that_dns_cannot_hold_is_refused(document: JsonObject, path: str) -> None:
    assert [problem.path for problem in admitted(creation(document)).problems] == [path]


@pytest.mark.parametrize(
    "document",
    [changed(IDENTITY, spec__tsig__keyName=f"_a.{'k' * 63}", spec__server="[::1]:53"), pipeline(tsig_keyname="a.b.")],
)
def test_other_names_are_admitted_without_a_warning(document: JsonObject) -> None:
    answer = admitted(creation(document))
    assert (message(answer.problems), answer.warnings) == ("", ())


@pytest.mark.parametrize(
    ("changes", "warned"),
    [
        ({"spec__server": "192.0.2.1"}, True),
        ({"spec__server": "ns1.example.net:5353"}, True),
        ({"spec__tsig__keyName": "other"}, True),
        ({"spec__server": "NS1.example.net:53", "spec__tsig__keyName": "DNSAPI"}, False),
        ({"spec__transferFrom": "ns2.example.net"}, False),
    ],
)
def test_another_server_or_key_gets_a_warning(changes: dict[str, JsonValue], warned: bool) -> None:
    answer = admitted(update(IDENTITY, changed(IDENTITY, **changes)))
    assert answer.allowed
    assert ["no more updates" in text and "server" in text for text in answer.warnings] == [True] * warned


@pytest.mark.parametrize(
    ("new", "warned"),
    [
        (pipeline(host="192.0.2.1"), True),
        (pipeline(port="5353"), True),
        (pipeline(tsig_keyname="other"), True),
        (pipeline(host="ns1.example.net.", port="53", tsig_keyname="dnsapi.", zone="example.org"), False),
    ],
)
def test_a_pipeline_gets_the_same_warning(new: JsonObject, warned: bool) -> None:
    answer = admitted(update(pipeline(), new))
    assert answer.allowed
    assert len(answer.warnings) == warned
