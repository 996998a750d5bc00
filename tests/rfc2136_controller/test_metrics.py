"""A DNS server's denial is logged once."""

import pytest
from dns.rcode import Rcode
from structlog.testing import capture_logs

from libdnsapi.api.meta import ObjectKey
from rfc2136_controller.exchange import RefusedError
from rfc2136_controller.metrics import Rfc2136Metrics
from tests.rfc2136_controller.accounts import accounts
from tests.series import list_series


@pytest.mark.parametrize(("code", "lines"), [(Rcode.REFUSED, 1), (Rcode.NOTAUTH, 1), (Rcode.YXRRSET, 0)])
def test_only_a_denial_is_logged(code: Rcode, lines: int) -> None:
    metrics = Rfc2136Metrics()
    with capture_logs() as logged:
        for _ in range(2):
            with pytest.raises(RefusedError), metrics.request("dns/main", "Update"):
                raise RefusedError(code, signed=True)

    assert [line["event"] for line in logged] == ["call denied"] * lines


def test_the_requests_of_a_deleted_identity_are_forgotten() -> None:
    adapter = accounts()
    for identity in ("dns/gone", "dns/other"):
        with adapter._metrics.request(identity, "Query"):
            pass

    adapter.release(ObjectKey("dns", "gone"))

    assert list_series(adapter._context.registry, "dns/gone") == set()
    assert list_series(adapter._context.registry, "dns/other") == {"rfc2136_requests"}
