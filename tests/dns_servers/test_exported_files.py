"""BIND loads the zone files of `kubectl dns export` with its default settings, and serves what they say."""

from collections.abc import Iterator

import dns.query
import dns.tsigkeyring
import dns.zone
import pytest

from e2e.nameservers.bind import Bind
from e2e.nameservers.server import HOST, running
from tests.kubectl_dns.exported import DOMAIN, PROVIDERS, all_stored, every_type, exported


@pytest.fixture(scope="module")
def bind(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Bind]:
    with running(Bind(tmp_path_factory.mktemp("exports"), zones=[DOMAIN])) as started:
        yield started


@pytest.mark.parametrize("provider", PROVIDERS)
def test_bind_serves_every_record_set_that_is_no_comment(bind: Bind, provider: str) -> None:
    specs = every_type(provider)
    done = exported(provider, all_stored(provider, specs), "bind")
    bind.load(DOMAIN, done.out)
    keys = dns.tsigkeyring.from_text({bind.key.name: (bind.key.algorithm, bind.key.secret)})
    served = dns.zone.from_xfr(dns.query.xfr(HOST, DOMAIN, port=bind.port, keyring=keys, keyname=bind.key.name))

    assert served == dns.zone.from_text(done.out, DOMAIN)
    assert len(list(served.iterate_rdatasets())) - len(["SOA", "NS"]) == len(specs) - done.err.count("\n  comment")
