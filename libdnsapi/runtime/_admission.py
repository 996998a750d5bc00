"""Recognises the API server's answers about admission: a webhook that it cannot call, a quota, a policy."""

import re
from http import HTTPStatus

from libdnsapi.runtime.errors import KubernetesError

_FAILED_CALL = re.compile(r'failed calling webhook "([a-z0-9.-]{1,253})"')
"""From `ErrCallingWebhook` in k8s.io/apiserver. The Status has no field that tells it from other internal errors."""
_OBSTACLE = re.compile(r"""admission webhook "([a-z0-9.-]+)" denied|ValidatingAdmissionPolicy '[^']+'|\bquota: """)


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
