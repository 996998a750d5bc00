"""The short name of an Azure principal, for the log. Pure.

The token of a managed identity has its resource id in the claim `xms_mirid`. Microsoft does not promise the form of
tokens, so nothing but the log depends on it. An application's token has only ids.
"""

import base64
import re

import msgspec

_NAME = re.compile(r"/providers/Microsoft\.\w+/(?P<name>\w+/[\w.-]{1,128})$", re.IGNORECASE | re.ASCII)


class _Claims(msgspec.Struct, frozen=True):
    xms_mirid: str = ""


def name_caller(token: str, *, has_client_id: bool) -> str:
    """Return the kind and name of a managed identity, without subscription and resource group."""
    if found := _NAME.search(_read_claims(token).xms_mirid):
        return found["name"]
    return "the client in spec.clientID" if has_client_id else "the node's managed identity"


def _read_claims(token: str) -> _Claims:
    try:
        _header, payload, _signature = token.split(".")
        return msgspec.json.decode(base64.urlsafe_b64decode(f"{payload}=="), type=_Claims)
    except msgspec.MsgspecError, ValueError:
        return _Claims()
