"""The advice at the end of a message is the provider's own, or the general one."""

import pytest

from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.failures import failure_message


@pytest.mark.parametrize(
    ("advice", "message"),
    [
        (None, "Refused; grant it to the credentials of the identity"),
        ("thaw the zone", "Refused; thaw the zone"),
        ("", "Refused"),
    ],
)
def test_the_advice_of_a_provider_replaces_the_general_one(advice: str | None, message: str) -> None:
    assert failure_message(ServiceError(Failure.ACCESS_DENIED, "refused", advice=advice)) == message
