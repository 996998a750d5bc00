"""Which errors mean that the API server cannot call a webhook."""

import pytest

from libdnsapi.runtime.admission import unreachable_webhook
from libdnsapi.testing.faults import refused

HOOK = "zone.validate.dns.appthrust.io"
FAILED = f'Internal error occurred: failed calling webhook "{HOOK}": failed to call webhook: Post "https://x": '


@pytest.mark.parametrize(
    ("status", "message", "name"),
    [
        (500, f"{FAILED}tls: failed to verify certificate: x509: certificate signed by unknown authority", HOOK),
        (500, f"{FAILED}context deadline exceeded", HOOK),
        (500, f'{FAILED}no endpoints available for service "dnsapi-webhook"', HOOK),
        (500, 'Internal error occurred: failed calling webhook "policy.example.com": EOF', "policy.example.com"),
        (500, "etcdserver: request timed out", ""),
        (403, f'admission webhook "{HOOK}" denied the request: no', ""),
        (422, f"spec.txt.values[0]: Invalid value: {FAILED}", ""),
    ],
)
def test_only_a_failed_call_names_a_webhook(status: int, message: str, name: str) -> None:
    assert unreachable_webhook(refused(status, "Any", message)) == name
