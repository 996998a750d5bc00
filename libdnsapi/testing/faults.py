"""The requests that the fake API server has received, and the failures to inject."""

from dataclasses import dataclass
from typing import Literal

import orjson

from libdnsapi.api.meta import ObjectKey, ResourceType
from libdnsapi.runtime.errors import KubernetesError, from_response

Verb = Literal[
    "get", "list", "newest_version", "create", "replace", "merge_patch", "json_patch", "apply", "delete", "watch"
]
WRITES = frozenset({"create", "replace", "merge_patch", "json_patch", "apply", "delete"})


@dataclass
class Fault:
    """A failure to inject: `times` matching requests raise `error`. None in kind, key or subresource matches all.

    With `applied`, a write is executed first, as if its response were lost. `skip` requests pass before the first
    failure.
    """

    error: Exception
    verb: Verb | None = None
    resource: ResourceType | None = None
    key: ObjectKey | None = None
    subresource: str | None = None
    times: int = 1
    skip: int = 0
    applied: bool = False

    def hits(self, request: SentRequest) -> bool:
        """Return True if this fault applies to the request, and count it."""
        wanted = (self.verb, self.resource, self.key, self.subresource)
        asked = (request.verb, request.resource, request.key, request.subresource)
        if self.times < 1 or any(w is not None and w != a for w, a in zip(wanted, asked, strict=True)):
            return False
        if self.skip:
            self.skip -= 1
            return False
        self.times -= 1
        return True


@dataclass(frozen=True)
class SentRequest:
    """A request that the fake has received."""

    verb: Verb
    resource: ResourceType
    key: ObjectKey
    subresource: str = ""
    dry_run: bool = False


def refused(status: int, reason: str, message: str = "refused") -> KubernetesError:
    """Return the error for a response with this status, for use in a Fault."""
    return from_response(status, orjson.dumps({"reason": reason, "message": message}))
