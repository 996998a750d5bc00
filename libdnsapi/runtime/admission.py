"""Recognises the API server's answers about admission: a webhook that it cannot call, a quota, a policy."""

import re
from http import HTTPStatus

from libdnsapi.runtime.errors import ForbiddenError, KubernetesError

_FAILED_CALL = re.compile(r'failed calling webhook "([a-z0-9.-]{1,253})"')
"""From `ErrCallingWebhook` in k8s.io/apiserver. The Status has no field that tells it from other internal errors."""
_OBSTACLE = re.compile(r"""admission webhook "([a-z0-9.-]+)" denied|ValidatingAdmissionPolicy '[^']+'|\bquota: """)
_NO_RIGHT = re.compile(r'User "[^"]*" cannot \w+ resource')
"""From `responsewriters.Forbidden` in k8s.io/apiserver."""


def unreachable_webhook(error: BaseException) -> str:
    """Return the name of the webhook whose failed call caused this error, or ""."""
    if not isinstance(error, KubernetesError) or error.status != HTTPStatus.INTERNAL_SERVER_ERROR:
        return ""
    found = _FAILED_CALL.search(error.message)
    return found[1] if found else ""


def is_own_webhook(name: str) -> bool:
    """Return True for a webhook of dnsapi. These are the same for all namespaces."""
    return name.endswith(".dns.appthrust.io")


def find_obstacle(error: BaseException) -> str:
    """Return a key for the quota or foreign policy behind a refusal, or "". No watch of ours shows when that ends."""
    found = _OBSTACLE.search(error.message) if isinstance(error, KubernetesError) else None
    return found[0] if found and not is_own_webhook(found[1] or "") else ""


def lacks_right(error: BaseException) -> bool:
    """Return True for the 403 of authorization, which an API server that is still starting also sends."""
    return isinstance(error, ForbiddenError) and _NO_RIGHT.search(error.message) is not None


def find_retry_group(error: BaseException) -> str:
    """Return a key for the refusals that may end together and without an event, or "" for any other error.

    All 403s without a named cause form one group, because that is most often a missing right.
    """
    if isinstance(error, ForbiddenError) and not _OBSTACLE.search(error.message):
        return "rights"
    return find_obstacle(error)
