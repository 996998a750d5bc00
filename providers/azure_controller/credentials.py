"""Fetches tokens with azure-identity. Each kind of credentials has its own class, and none falls back to another."""

import logging
import os
import re
import time
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from http import HTTPStatus
from types import SimpleNamespace
from typing import Any

import aiohttp
from azure.core.exceptions import AzureError, HttpResponseError
from azure.core.pipeline.transport import AioHttpTransport
from azure.identity import CredentialUnavailableError
from azure.identity.aio import ClientSecretCredential, ManagedIdentityCredential, WorkloadIdentityCredential

from azure_controller.callers import name_caller
from azure_controller.settings import Cloud
from libdnsapi.provider import AccessToken, Failure, ServiceError, describe_proxy, open_session, proxy_for

for _library in ("azure", "msal"):
    logging.getLogger(_library).setLevel(logging.CRITICAL)  # Their lines quote tenant and client ids.

RETRIES = 2
_CODE = re.compile(r"AADSTS\d+")
_NOT_FEDERATED = "no federated credential matches the controller's service account", "add one to the identity in Azure"
_CAUSES = {
    "AADSTS7000215": ("the client secret is wrong or was revoked", "put the value of a valid one into the Secret"),
    "AADSTS7000222": ("the client secret has expired", "put a new one into the Secret"),
    "AADSTS7000112": ("the application is disabled", "enable it in Microsoft Entra ID"),
    "AADSTS700016": ("the tenant has no such application", "check spec.clientID and spec.tenantID"),
    "AADSTS90002": ("the tenant does not exist", "check spec.tenantID and spec.cloud"),
    **dict.fromkeys(("AADSTS70021", "AADSTS70025", "AADSTS700211", "AADSTS700212", "AADSTS700213"), _NOT_FEDERATED),
}
_TRUE_DATE = SimpleNamespace(time=time.time)


def use_date(read_date: Callable[[], datetime]) -> None:
    """Compare Azure's dates with this one, and not with the node's."""
    _TRUE_DATE.time = lambda: read_date().timestamp()


@dataclass(frozen=True, slots=True)
class Login:
    """Everything that a token depends on. `runtime` is empty with a client secret."""

    cloud: Cloud
    runtime: str
    tenant: str = field(repr=False)
    client: str = field(repr=False)
    secret: str = field(default="", repr=False)

    async def fetch(self) -> AccessToken:
        """Ask for a new token. Raises ServiceError."""
        try:
            async with open_session() as session, self._credential(session) as credential:
                token = await credential.get_token(f"{self.cloud.audience}/.default")
        except AzureError as error:
            raise _failure(error, self.cloud.login if self.runtime != "ManagedIdentity" else "") from None
        caller = name_caller(token.token, has_client_id=bool(self.client))
        # A managed identity's token has Azure's date. For the others, the SDK adds the lifetime to the node's date.
        now = _TRUE_DATE.time() if self.runtime == "ManagedIdentity" else time.time()
        return AccessToken(token.token, timedelta(seconds=token.expires_on - now), caller=caller)

    def _credential(
        self, session: aiohttp.ClientSession
    ) -> ClientSecretCredential | ManagedIdentityCredential | WorkloadIdentityCredential:
        transport = AioHttpTransport(session=session, session_owner=False)
        options: dict[str, Any] = {"transport": transport, "retry_total": RETRIES}
        if self.runtime == "ManagedIdentity":
            # Without the option, the class would use workload identity in a pod that has it.
            return ManagedIdentityCredential(
                client_id=self.client or None, _exclude_workload_identity_credential=True, **options
            )
        if self.runtime == "WorkloadIdentity":
            return WorkloadIdentityCredential(
                tenant_id=self.tenant,
                client_id=self.client,
                token_file_path=_token_file(),
                authority=self.cloud.login,
                **options,
            )
        return ClientSecretCredential(self.tenant, self.client, self.secret, authority=self.cloud.login, **options)


def _token_file() -> str:
    path = os.environ.get("AZURE_FEDERATED_TOKEN_FILE", "")
    if os.access(path, os.R_OK):
        return path
    raise ServiceError(
        Failure.CREDENTIALS_UNAVAILABLE,
        "the controller's pod has no token for workload identity",
        advice='enable it in the cluster, and give the pod the label azure.workload.identity/use: "true"',
    )


def _failure(error: AzureError, url: str) -> ServiceError:
    """Translate a failed token request to a ServiceError. Only Azure's error code is kept, because its text has ids."""
    if isinstance(error, CredentialUnavailableError):
        message, advice = "the node has no such managed identity, or does not answer", "check spec.clientID"
        return ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message, advice=advice)
    status = error.status_code if isinstance(error, HttpResponseError) else None
    if status not in {HTTPStatus.BAD_REQUEST, HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN}:
        return ServiceError(
            Failure.UNAVAILABLE, f"Microsoft Entra ID did not answer with a token{describe_proxy(proxy_for(url))}"
        )
    code = found[0] if (found := _CODE.search(str(error))) else f"status {status}"
    cause, advice = _CAUSES.get(code, ("Microsoft Entra ID refuses the credentials", "check the identity in Azure"))
    return ServiceError(Failure.ACCESS_DENIED, f"{cause} ({code})", code, advice=advice)
