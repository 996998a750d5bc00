"""The two issuers of tokens: Microsoft Entra ID, and the endpoint of a node's managed identity."""

import time
from collections.abc import Mapping

from e2e.emulators.azure.world import ASSERTION, CLIENT, SECRET, TENANT, Json, World


def entra(world: World, tenant: str, form: Mapping[str, str]) -> tuple[int, Json]:
    """Exchange a client secret or a service account's token. Fields are from [sdk], codes from [entra]."""
    world.logins.append(dict(form))
    if tenant != TENANT:
        return _refused(400, 90002, f"Tenant '{tenant}' not found.")
    if form.get("client_id") != CLIENT:
        return _refused(400, 700016, f"Application '{form.get('client_id')}' was not found in '{tenant}'.")
    if "client_assertion" in form and (world.revoked or form["client_assertion"] != ASSERTION):
        return _refused(401, 700213, "No matching federated identity record found.")
    if "client_assertion" not in form and (world.revoked or form.get("client_secret") != SECRET):
        return _refused(401, 7000215, f"Invalid client secret provided for app '{CLIENT}'.")
    return 200, {"token_type": "Bearer", "expires_in": world.token_seconds, "access_token": world.issue()}


def node(world: World, headers: Mapping[str, str], query: Mapping[str, str]) -> tuple[int, Json]:
    """Give the token of a managed identity. An identity that the node does not have gives 400 [sdk]."""
    world.logins.append(dict(query))
    if headers.get("Metadata") != "true" or world.revoked or query.get("client_id", CLIENT) != CLIENT:
        return 400, {"error": "invalid_request", "error_description": "Identity not found"}
    times = {"expires_in": str(world.token_seconds), "expires_on": str(int(time.time()) + world.token_seconds)}
    return 200, {"token_type": "Bearer", "resource": query["resource"], "access_token": world.issue(), **times}


def _refused(status: int, code: int, text: str) -> tuple[int, Json]:
    return status, {"error": "invalid_client", "error_description": f"AADSTS{code}: {text}", "error_codes": [code]}
