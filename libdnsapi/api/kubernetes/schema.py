"""Additions to JSON schemas for the CRD generator: list-map keys, open objects and CEL rules.

Source: Kubernetes documentation, "Extend the Kubernetes API with CustomResourceDefinitions".
"""

from collections.abc import Callable

from pydantic.config import JsonDict

CLAIM_RULES = "x-claim-validations"
_REPLACE = "create another object and delete this one"
OPEN_OBJECT: JsonDict = {"x-kubernetes-preserve-unknown-fields": True}


def list_map(*keys: str) -> JsonDict:
    """Return the CRD schema extensions for a list whose items are identified by these fields."""
    return {"x-kubernetes-list-type": "map", "x-kubernetes-list-map-keys": list(keys)}


def in_order(*names: str) -> Callable[[JsonDict], None]:
    """Return a function that puts a schema's inherited and own fields into this order.

    The names are those of the JSON fields.
    """

    def put(schema: JsonDict) -> None:
        properties = schema["properties"]
        if isinstance(properties, dict):
            schema["properties"] = {name: properties[name] for name in names}

    return put


def rule(expression: str, message: str, field: str = "", *, words: str = "") -> JsonDict:
    """Return one CEL rule for a CRD. `field` is the JSON field, or its dotted path, to which the message refers.

    `words` is a CEL expression for a better message, for example how to write the value.
    """
    path: JsonDict = {"fieldPath": f".{field}"} if field else {}
    spoken: JsonDict = {"messageExpression": words} if words else {}
    return {"rule": expression, "message": message, **spoken, **path}


def immutable(*fields: str, advice: str = _REPLACE) -> list[JsonDict]:
    """Return rules that forbid changes of these required JSON fields."""
    return [rule(f"self.{field} == oldSelf.{field}", f"{field} is immutable: {advice}", field) for field in fields]


def immutable_field(name: str, *, advice: str = _REPLACE) -> JsonDict:
    """Return the CRD schema extension for a field whose value cannot change.

    Use it in objects that are written often: for each `self.field`, the API server copies the schemas of all fields.
    """
    return validations(rule("self == oldSelf", f"{name} is immutable: {advice}"))


def validations(*rules: JsonDict) -> JsonDict:
    """Return the CRD schema extension `x-kubernetes-validations` with these CEL rules."""
    return {"x-kubernetes-validations": list(rules)}


def claim_validations(*rules: JsonDict) -> JsonDict:
    """Return CEL rules for values in RecordSets and Zones, but not in ledgers.

    A ledger object repeats up to 5000 values that were already checked. There, the rules would make every write slower
    and exceed the API server's cost limit.
    """
    return {CLAIM_RULES: list(rules)}


def spoken(pattern: str, words: str) -> JsonDict:
    """Return a rule with a readable message, which replaces a pattern in RecordSets and Zones.

    For a pattern, the API server only says that a value "should match" it.
    """
    return claim_validations(rule(f"self.matches('{pattern}')", words))


_LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?"
_CLASSLESS = f"(({_LABEL}|[0-9]+/[0-9]+)[.])+in-addr[.]arpa"
"""A reverse zone for a part of a network, such as 0/26.2.0.192.in-addr.arpa (RFC 2317)."""
_CANONICAL = "(self.endsWith('.') ? self.substring(0, self.size() - 1) : self).lowerAscii()"
DOMAIN_NAME: JsonDict = validations(
    rule("self == self.lowerAscii()", "must be lower case", words=f"'must be lower case: write ' + {_CANONICAL}"),
    rule(
        "self.size() < 2 || !self.endsWith('.')",
        "must not end with a dot",
        words=f"'must not end with a dot: write ' + {_CANONICAL}",
    ),
    rule(
        f"self.lowerAscii().matches('^({_LABEL}([.]{_LABEL})*|{_CLASSLESS})[.]?$')",
        "must be a domain name: labels of up to 63 letters, digits and hyphens (IDN as Punycode), dots between them",
    ),
)
"""The rules for a domain name in this API. A pattern could not say how to correct it."""

CONDITIONS_LIST = list_map("type")
