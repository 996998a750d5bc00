"""Translates botocore's exceptions to ServiceError. No raw SDK error leaves this package."""

import re
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from socket import gaierror

import aiohttp
from botocore import exceptions as sdk

from libdnsapi.provider import Failure, ServiceError, describe_proxy, log_unexpected, proxy_for
from route53_controller.aws.codes import error_from_response
from route53_controller.aws.renewals import EXPIRED_ON_ARRIVAL, NO_CREDENTIALS

_FIELD = re.compile(r"(?=.*[a-z])[A-Z][A-Za-z]{1,23}")
"""The form of the API's field names. No key or account id has it."""
_NO_CREDENTIALS = (
    sdk.NoCredentialsError,
    sdk.PartialCredentialsError,
    sdk.CredentialRetrievalError,
    sdk.MetadataRetrievalError,
    sdk.ProfileNotFound,
    sdk.InvalidConfigError,
    sdk.TokenRetrievalError,
    sdk.SSOError,
    sdk.LoginError,
    sdk.RefreshWithMFAUnsupportedError,
    sdk.UnknownCredentialError,
    sdk.ConfigNotFound,
    sdk.ConfigParseError,
)
_NOT_SENT = (sdk.ConnectTimeoutError, sdk.ProxyConnectionError, sdk.SSLError)
_NO_CONNECTION = (aiohttp.ClientConnectorError, gaierror)
_NO_REGION = (sdk.NoRegionError, sdk.InvalidRegionError, sdk.UnknownRegionError)


@contextmanager
def translated(operation: str, own_names: Collection[str] = ()) -> Iterator[None]:
    """Translate every SDK error and every incomplete answer to a ServiceError. A ServiceError is passed on unchanged.

    If it is not certain that the request was never sent, its result is unknown. `own_names` are the DNS names in the
    request.
    """
    try:
        yield
    except ServiceError:
        raise
    except Exception as error:
        # Its text may contain account ids and keys.
        raise _translation(error, operation, own_names) from None


def _translation(error: Exception, operation: str, own_names: Collection[str]) -> ServiceError:
    match error:
        case sdk.ClientError():
            return error_from_response(error.response, operation, own_names)
        case sdk.BotoCoreError():
            return _from_sdk(error, operation)
        case TimeoutError():
            return ServiceError(Failure.UNKNOWN_OUTCOME, f"{operation} got no answer in time")
        case FileNotFoundError() if error.filename:
            # The SDK reads the pod's token from a file, before it asks for credentials. A missing CA file has no name.
            return _no_credentials()
        case OSError() | aiohttp.ClientError():
            return ServiceError(Failure.UNKNOWN_OUTCOME, f"the answer to {operation} was incomplete")
        case RuntimeError() if not isinstance(error, NotImplementedError):
            # The SDK raises this if credentials have already expired right after it renewed them.
            message = "the AWS credentials were already expired when they were received"
            return ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message, EXPIRED_ON_ARRIVAL)
        case _:
            return _unexpected(error, operation)


def _unexpected(error: Exception, operation: str) -> ServiceError:
    """Log an answer that cannot be read, and return its error. Both name the field if it is known, never a value."""
    key = str(error.args[0]) if isinstance(error, KeyError) and error.args else ""
    field = key if _FIELD.fullmatch(key) else ""
    cause = f"the field {field} is missing or invalid" if field else f"it cannot be read ({type(error).__name__})"
    log_unexpected(operation, cause)
    problem = f"has no valid field {field}" if field else "was incomplete or invalid"
    return ServiceError(Failure.UNKNOWN_OUTCOME, f"the answer to {operation} {problem}")


def _from_sdk(error: sdk.BotoCoreError, operation: str) -> ServiceError:
    match error:
        case sdk.ParamValidationError():
            return ServiceError(Failure.INVALID_REQUEST, f"{operation} had invalid parameters")
        case _ if isinstance(error, _NO_CREDENTIALS):
            return _no_credentials()
        case _ if _was_not_sent(error):
            return ServiceError(
                Failure.UNAVAILABLE, f"AWS could not be reached for {operation}{describe_proxy(_proxy(error))}"
            )
        case _ if isinstance(error, _NO_REGION):
            return ServiceError(Failure.INVALID_REQUEST, "the region is not known to AWS", "InvalidRegion")
        case _:
            return ServiceError(Failure.UNKNOWN_OUTCOME, f"the connection broke during {operation}")


def _no_credentials() -> ServiceError:
    return ServiceError(Failure.CREDENTIALS_UNAVAILABLE, "no AWS credentials could be found", NO_CREDENTIALS)


def _proxy(error: sdk.BotoCoreError) -> str | None:
    return error.kwargs.get("proxy_url") or proxy_for(str(error.kwargs.get("endpoint_url", "")))


def _was_not_sent(error: Exception) -> bool:
    """Return True if there was no connection.

    The SDK uses the same error for a connection that was reset during the call.
    """
    if isinstance(error, sdk.EndpointConnectionError):
        return isinstance(error.kwargs.get("error"), _NO_CONNECTION)
    return isinstance(error, _NOT_SENT)
