"""The client on which tests rely when they say that no answer was missed."""

from pathlib import Path

from e2e.dns_client import asking
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import ZONE, running

WWW, SHOP, NONE = "www.example.test", "shop.example.test", "none.example.test"


def test_the_client_notices_a_missing_name_and_remembers_an_outage(tmp_path: Path) -> None:
    server = Bind(tmp_path)
    server.zone_file("example.test").write_text(f"{ZONE}www A 192.0.2.1\nshop CNAME shops.example.net.\n")
    with running(server), asking(server.port, WWW, SHOP, NONE) as client:
        assert client.answers() == {WWW: [("192.0.2.1",)], SHOP: [("shops.example.net.",)], NONE: [()]}
        assert client.missed() == [NONE]

        server.stop()
        client.answers()
        server.start()

        assert client.answers()[WWW] == [("192.0.2.1",), (), ("192.0.2.1",)]
