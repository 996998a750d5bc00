"""The short name of an AWS principal, for the log. Pure.

Source: IAM User Guide, "IAM identifiers".
"""

import re

from libdnsapi.provider import HIDDEN_TEXT

_PRINCIPAL = re.compile(r"arn:[a-z-]+:(?:iam|sts)::\d{12}:(?P<kind>[a-z-]+)(?:/(?P<path>\S+))?")
_NAME = re.compile(r"[\w+=,.@-]{1,64}", re.ASCII)
_ACCOUNT = re.compile(r"\d{12}")


def name_caller(arn: str) -> str:
    """Return `role/NAME`, `user/NAME` or the like for the ARN at the start of a text, or "" if there is none."""
    principal = _PRINCIPAL.match(arn)
    if principal is None:
        return ""
    kind = principal["kind"]
    if principal["path"] is None:
        return kind  # root

    parts = principal["path"].split("/")
    if kind == "assumed-role":  # its session's name follows
        kind = "role"
        name = parts[0]
    else:
        name = parts[-1]
    # Tools such as the CDK put the account into the names of roles.
    return f"{kind}/{_ACCOUNT.sub(HIDDEN_TEXT, name)}" if _NAME.fullmatch(name) else ""
