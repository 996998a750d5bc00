"""No exception of the SDK gets past the adapter, whichever it is."""

from types import ModuleType

import aiobotocore.aiohttpsession
import aiohttp
import botocore.exceptions
import botocore.parsers
import pytest

from libdnsapi.engine.errors import Failure, ServiceError
from route53_controller.aws.credentials import RoleStep
from route53_controller.aws.translation import translated
from tests.route53_controller.aws.adapter import Adapter, failure

MODULES: tuple[ModuleType, ...] = (botocore.exceptions, botocore.parsers, aiobotocore.aiohttpsession, aiohttp)


def raised_by_the_sdk() -> list[type[Exception]]:
    found = {value for module in MODULES for value in vars(module).values() if isinstance(value, type)}
    errors = {one for one in found if issubclass(one, Exception) and not issubclass(one, Warning)}
    return sorted(errors | {RuntimeError, NotImplementedError, AttributeError}, key=lambda one: one.__name__)


def made(kind: type[Exception]) -> Exception:
    """Return an error without its arguments, which differ from class to class."""
    error = kind.__new__(kind)
    error.__dict__.update(kwargs={}, response={})
    return error


@pytest.mark.parametrize("kind", raised_by_the_sdk(), ids=lambda kind: kind.__name__)
def test_every_exception_of_the_sdk_becomes_ours(kind: type[Exception]) -> None:
    with pytest.raises(ServiceError) as caught, translated("route53:GetChange"):
        raise made(kind)
    assert caught.value.message


@pytest.mark.parametrize(
    "kind",
    [
        botocore.exceptions.NoCredentialsError,
        botocore.exceptions.UnauthorizedSSOTokenError,
        botocore.exceptions.SSOTokenLoadError,
        botocore.exceptions.LoginRefreshRequired,
        botocore.exceptions.LoginTokenLoadError,
        botocore.exceptions.RefreshWithMFAUnsupportedError,
        botocore.exceptions.UnknownCredentialError,
        botocore.exceptions.ConfigParseError,
    ],
)
def test_credentials_that_cannot_be_had_are_told_as_such(kind: type[Exception]) -> None:
    with pytest.raises(ServiceError) as caught, translated("route53:GetChange"):
        raise made(kind)
    assert caught.value.failure is Failure.CREDENTIALS_UNAVAILABLE


async def test_credentials_that_have_expired_when_they_come_are_unavailable(adapter: Adapter) -> None:
    adapter.remote.settings(sessionSeconds=0.001)
    client = adapter.client(steps=(RoleStep("arn:aws:iam::111111111111:role/hop", "hop"),), account="111111111111")
    error = await failure(client.list_hosted_zones(limit=1))
    assert error.failure is Failure.CREDENTIALS_UNAVAILABLE
    assert "expired" in error.message
