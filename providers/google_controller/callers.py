"""The short name of a Google principal, for the log. Pure.

Source: IAM documentation, "Types of service accounts".
"""

import re

from libdnsapi.provider import HIDDEN_TEXT

_OWN_ACCOUNT = re.compile(r"(?P<name>[a-z0-9-]{1,63})@(?P<project>[a-z0-9.-]+)\.iam\.gserviceaccount\.com")
_PROJECT_NUMBER = re.compile(r"\d{6,}")


def name_caller(address: str | None) -> str:
    """Return the name in a service account's address without its project, or "" if the address is unknown."""
    if not address:
        return "the federated principal"
    if account := _OWN_ACCOUNT.fullmatch(address):
        name = account["name"].replace(account["project"], HIDDEN_TEXT)
        return f"serviceAccount/{_PROJECT_NUMBER.sub(HIDDEN_TEXT, name)}"
    # Without a linked service account, GKE's metadata server gives the name of the cluster's pool.
    if address.endswith(".svc.id.goog"):
        return "the pod's Kubernetes service account"
    # The names of default service accounts consist of the project.
    if address.endswith("-compute@developer.gserviceaccount.com"):
        return "the default service account of Compute Engine"
    return "a default service account" if address.endswith(".gserviceaccount.com") else ""
