"""Objects as the API server sends them."""

import orjson
from pydantic import JsonValue

from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.runtime.rest import RawObject, raw_object
from libdnsapi.runtime.rest import fields as fields_of

KEY = ObjectKey("ns", "one")


def raw(name: str = "one", version: int = 1, *, metadata: JsonObject | None = None, **fields: JsonValue) -> bytes:
    identity = {"name": name, "namespace": "ns", "resourceVersion": str(version)}
    return orjson.dumps({"metadata": {**identity, **(metadata or {})}, **fields})


def sent(name: str = "one", version: int = 1, *, metadata: JsonObject | None = None, **fields: JsonValue) -> RawObject:
    return raw_object(fields_of(raw(name, version, metadata=metadata, **fields)))
