"""Names the source of temporary credentials that were not renewed. Pure.

If a renewal fails, the SDK mostly goes on with the old key, and tells only its own log, which is off. So the first sign
is that AWS refuses an expired key.
"""

from libdnsapi.provider import Failure, ServiceError

NO_CREDENTIALS = "NoCredentials"
"""Our code for credentials that the SDK could not get."""
EXPIRED_ON_ARRIVAL = "ExpiredOnArrival"
"""Our code for new credentials that have expired, judged by the node's date."""
ASSUMED_ROLE = "assume-role"

_LAPSED_CODES = frozenset({"ExpiredToken", "ExpiredTokenException", NO_CREDENTIALS, EXPIRED_ON_ARRIVAL})
_SOURCES = {
    "container-role": ("the Pod Identity agent", "check the agent and the date on the controller's node"),
    "iam-role": ("the node's instance metadata service", "check that service and the date on the controller's node"),
    "assume-role-with-web-identity": (
        "the service account's web identity (IRSA)",
        "check the pod's token, its connection to STS, and the date on its node",
    ),
    "custom-process": ("the credential_process", "check that program and the date on the controller's node"),
    ASSUMED_ROLE: ("the assumed role", "check the date on the controller's node"),
}
"""The name and the advice for each source that renews credentials, by the SDK's `Credentials.method`."""


def name_source(error: ServiceError, base_method: str, *, assumes_roles: bool) -> ServiceError:
    """Return an error that names the source, if temporary credentials have lapsed. Return any other error unchanged.

    `base_method` tells where the credentials before the first role come from.
    """
    if error.code not in _LAPSED_CODES:
        return error

    is_about_base = not assumes_roles or error.step == 0 or error.code == NO_CREDENTIALS
    method = base_method if is_about_base else ASSUMED_ROLE
    if method not in _SOURCES:
        return error

    source, advice = _SOURCES[method]
    message = f"the AWS credentials from {source} are unavailable or have expired"
    return ServiceError(Failure.CREDENTIALS_UNAVAILABLE, message, error.code, advice=advice)
