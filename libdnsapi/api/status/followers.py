"""The states of a follower, and how its copies are named."""

import re
from enum import StrEnum
from hashlib import sha256
from typing import Final

from libdnsapi.api.names import GROUP

TOGETHER: Final = "Together"
COPY_LABEL = f"{GROUP}/copy-in"
"""On a copy: the name of its Zone, or a hash if that is too long. It stays when the Zone stops following."""
ORIGINAL_ANNOTATION = f"{GROUP}/original"
"""On a copy: namespace/name of the leader's RecordSet. Core removes it when the Zone stops following."""
ALIAS_TYPE_ANNOTATION = f"{GROUP}/alias-type"
"""On a CNAME that is the copy of an alias: the type of its original."""
REPLACES_ANNOTATION = f"{GROUP}/replaces"
"""On an override: a token for the targets of an original without a copy. It counts as equal until they change."""
MAX_EXAMPLES = 5


class FollowerState(StrEnum):
    """How far a follower is."""

    FILLING = "Filling"
    BEHIND = "Behind"
    EQUAL = "Equal"
    SERVING = "Serving"
    LEAVING = "Leaving"


def copy_name(follower: str, name: str, type_: str, set_identifier: str | None = None) -> str:
    """Return the object name of a record set's copy. Stored copies are recognised by it, so it must never change."""
    digest = sha256(f"{follower} {name} {type_} {set_identifier or ''}".encode()).hexdigest()[:12]
    words = re.findall("[a-z0-9]+", name.replace("@", "apex").replace("*", "wildcard")[:40])
    return "-".join(("copy", *words, type_.lower(), digest))
