"""Gets access tokens with google-auth. Its errors and logs can name accounts and projects, so none is passed on."""
# google-auth has no types for most of its functions.
# mypy: disable-error-code="no-untyped-call, no-any-return"

import asyncio
import logging
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime
from http import HTTPStatus
from typing import Any, Literal

import msgspec
from google.auth import _helpers, compute_engine, identity_pool, impersonated_credentials
from google.auth.credentials import DEFAULT_UNIVERSE_DOMAIN, Credentials
from google.auth.exceptions import GoogleAuthError
from google.auth.transport.requests import Request
from google.oauth2 import service_account
from requests import PreparedRequest, Response
from requests.adapters import HTTPAdapter
from urllib3.util import create_urllib3_context

from google_controller.callers import name_caller
from google_controller.problems import Problem, token_problems, with_cause
from google_controller.settings import GoogleSettings
from libdnsapi.provider import (
    AccessToken,
    Failure,
    ServiceError,
    add_private_cas,
    describe_proxy,
    point_to_log,
    proxy_for,
    verify_as_go,
)

DNS_SCOPE = "https://www.googleapis.com/auth/ndev.clouddns.readwrite"
PLATFORM_SCOPE = "https://www.googleapis.com/auth/cloud-platform"
"""The OAuth scope that is needed for identity federation and to impersonate a service account."""
REQUEST_SECONDS = 10

for _library in ("google.auth", "google.oauth2", "urllib3"):
    logging.getLogger(_library).setLevel(logging.CRITICAL)


def use_date(read_date: Callable[[], datetime]) -> None:
    """Have the library sign with this date. It has no option for that, and Google refuses a wrong one."""
    _helpers.utcnow = lambda: read_date().replace(tzinfo=None)


class Key(msgspec.Struct, frozen=True):
    """A service account key, without the file's `token_uri`, with which a tenant could send requests to any host."""

    type: Literal["service_account"]
    client_email: str
    private_key: str
    private_key_id: str | None = None

    def __repr__(self) -> str:
        """Show nothing of the key."""
        return "Key()"


def read_key(text: str, secret: str) -> Key:
    """Read a key file from the Secret of this name. Raises CREDENTIALS_UNAVAILABLE."""
    try:
        return msgspec.json.decode(text, type=Key)
    except msgspec.MsgspecError:
        message = f"the Secret {secret} has no JSON key file of type service_account"
        advice = "store the file from `gcloud iam service-accounts keys create` as it is"
        raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message, advice=advice) from None


class _Adapter(HTTPAdapter):
    """Chooses the proxy, and trusts private and public CAs. The option `verify` would replace the public ones."""

    def send(self, request: PreparedRequest, *args: Any, **options: Any) -> Response:  # noqa: ANN401 — passed on unread
        proxy = proxy_for(str(request.url))
        return super().send(request, *args, **{**options, "proxies": {"all": proxy} if proxy else {}})

    def build_connection_pool_key_attributes(self, request: PreparedRequest, verify: Any, cert: Any = None) -> Any:  # noqa: ANN401 — the library's types are private
        host, pool = super().build_connection_pool_key_attributes(request, verify, cert)
        pool["ssl_context"] = context = verify_as_go(create_urllib3_context())
        if verify is True:  # else a variable of requests names the only CAs
            add_private_cas(context)
        return host, pool


class _Transport(Request):
    """Remembers the last request, because the library's errors have no status."""

    url = ""
    status: int | None = None
    problems: tuple[Problem, ...] = ()

    def __call__(self, url: str, *args: Any, **options: Any) -> Any:  # noqa: ANN401 — the library has no types
        self.url, self.status = url, None
        answer = super().__call__(url, *args, **{"timeout": REQUEST_SECONDS, **options})
        self.status, self.problems = answer.status, token_problems(answer.data)
        return answer


@dataclass(frozen=True, slots=True)
class Login:
    """How an identity gets tokens: with a key or the controller's own credentials, perhaps as another account."""

    key: Key | None
    impersonated: str | None = field(repr=False)

    async def fetch(self, settings: GoogleSettings) -> AccessToken:
        """Ask for a new token. Raises ServiceError."""
        return await asyncio.to_thread(self._fetch, settings)

    def _fetch(self, settings: GoogleSettings) -> AccessToken:
        credentials = self._credentials(settings)
        transport = _Transport()
        for prefix in ("http://", "https://"):
            transport.session.mount(prefix, _Adapter())
        try:
            credentials.refresh(transport)
        except GoogleAuthError, OSError:
            # An impersonation is tried by the library's copy of the own credentials.
            own = getattr(credentials, "_source_credentials", credentials)
            raise replace(self._failure(transport, settings), caller=_name_principal(own)) from None
        finally:
            transport.session.close()
        if credentials.token is None or credentials.expiry is None:
            raise self._failure(transport, settings)
        lifetime = credentials.expiry - _helpers.utcnow()
        return AccessToken(credentials.token, lifetime, caller=_name_principal(credentials))

    def _credentials(self, settings: GoogleSettings) -> Credentials:
        own = self._own(settings)
        if self.impersonated is None:
            return own
        url = f"{settings.impersonation_url}/projects/-/serviceAccounts/{self.impersonated}:generateAccessToken"
        return impersonated_credentials.Credentials(own, self.impersonated, [DNS_SCOPE], iam_endpoint_override=url)

    def _own(self, settings: GoogleSettings) -> Credentials:
        if self.key is None and not settings.federation_file:
            return compute_engine.Credentials(universe_domain=DEFAULT_UNIVERSE_DOMAIN)
        try:
            if self.key is None:
                return identity_pool.Credentials.from_file(settings.federation_file, scopes=[PLATFORM_SCOPE])
            info = {**msgspec.structs.asdict(self.key), "token_uri": settings.token_url}
            return service_account.Credentials.from_service_account_info(info, scopes=[DNS_SCOPE])
        except GoogleAuthError, OSError, ValueError:
            what = "private_key in the key file" if self.key else "the controller's --federation-file"
            raise ServiceError(Failure.CREDENTIALS_UNAVAILABLE, f"{what} cannot be read") from None

    def _failure(self, transport: _Transport, settings: GoogleSettings) -> ServiceError:
        status = transport.status
        if not transport.url:
            return ServiceError(Failure.CREDENTIALS_UNAVAILABLE, "the token file for federation cannot be read")
        is_impersonation = transport.url.endswith(":generateAccessToken")
        uses_metadata = not (is_impersonation or self.key or settings.federation_file)
        proxy = describe_proxy(proxy_for(transport.url))
        if status is None and uses_metadata:
            advice = "enable Workload Identity for the node pool, or set --federation-file outside GKE"
            return ServiceError(
                Failure.CREDENTIALS_UNAVAILABLE, f"GKE's metadata server did not answer{proxy}", advice=advice
            )
        if status is None or status not in _REFUSED:
            purpose = " for the impersonation" if self.impersonated else ""
            return ServiceError(
                Failure.UNAVAILABLE, f"Google's token service did not answer with a token{purpose}{proxy}"
            )
        if is_impersonation:
            what = "the impersonation"
            advice = point_to_log("check the service account, and the role Token Creator on it")
        elif self.key:
            what, advice = "the key", "it or its service account was deleted or disabled, or the node's clock is wrong"
        else:
            what, advice = "the controller's own credentials", "check its Workload Identity binding"
        return ServiceError(
            Failure.ACCESS_DENIED, with_cause(f"Google refused {what}", transport.problems), advice=advice
        )


def _name_principal(credentials: Credentials) -> str:
    """Call this after a refresh: only then do the pod's own credentials know their service account."""
    return name_caller(getattr(credentials, "service_account_email", None))


_REFUSED = frozenset({HTTPStatus.BAD_REQUEST, HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND})
