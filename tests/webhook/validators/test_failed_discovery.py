"""Admission takes the status that the engine writes when an identity cannot list its zones."""

import pytest

from libdnsapi.api.providers.route53.identity import Route53Identity
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.identity.plan import failed
from tests.webhook.objects import condition, identity, status_update
from webhook.review import Review
from webhook.validators import route53identity
from webhook.validators.identity import status_answer
from webhook.validators.snapshot import Snapshot


def unlisted(error: ServiceError) -> Review:
    return status_update(identity(), {"conditions": [condition("ZonesListed", "False", str(failed(error).reason))]})


@pytest.mark.parametrize("failure", Failure)
def test_every_cause_is_admitted(failure: Failure) -> None:
    assert status_answer(Route53Identity, unlisted(ServiceError(failure, "no"))).problems == ()
    for step in (None, 0):
        assert route53identity.validate_status(unlisted(ServiceError(failure, "no", step=step)), Snapshot()).allowed
