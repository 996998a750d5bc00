"""Reads an AdmissionReview, the API server's request (Kubernetes documentation, "Dynamic Admission Control").

Only the fields that rules need are kept. The objects inside stay plain JSON. Validators check their form, so a wrong
form is not an error here.
"""

from dataclasses import dataclass
from enum import StrEnum

import orjson

from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.contract.schema.payload import holds_more_than
from webhook.documents import object_at, parsed, text_at, value_at

REVIEW_API_VERSION = "admission.k8s.io/v1"
REVIEW_KIND = "AdmissionReview"
DEPTH_LIMIT = "limit"
"""Part of orjson's message for JSON with more than 1024 levels. The API server accepts ten times as many."""
SMALL = 8 * 1024
"""A body up to this size never counts as `bulky`."""
BULKY = 3000
"""An object with more nested values than this counts as `bulky`. Describing that many problems takes 30 ms."""


class MalformedReviewError(ValueError):
    """The body is not an AdmissionReview. The text says why. `uid` is set if an answer is still possible."""

    def __init__(self, message: str, uid: str = "") -> None:
        """Store the text, and the request's uid if it is readable."""
        super().__init__(message)
        self.uid = uid


class Operation(StrEnum):
    """The operation on the object."""

    CREATE = "CREATE"
    UPDATE = "UPDATE"
    DELETE = "DELETE"
    CONNECT = "CONNECT"


@dataclass(frozen=True, slots=True)
class User:
    """The user who sent the request, as authenticated by the API server."""

    name: str
    groups: frozenset[str] = frozenset()


@dataclass(frozen=True, slots=True, kw_only=True)
class Review:
    """One request that waits for our answer.

    `object` is empty for a DELETE, and `old` is empty for a CREATE. `subresource` is "" or, for example, "status". With
    `bulky`, the objects have so many values that they are checked in small steps.
    """

    uid: str
    operation: Operation
    resource: str
    subresource: str = ""
    namespace: str = ""
    name: str = ""
    user: User = User("")
    object: JsonObject
    old: JsonObject
    dry_run: bool = False
    bulky: bool = False

    @property
    def key(self) -> ObjectKey:
        """The object's namespace and name. The name is empty if the server generates it later."""
        return ObjectKey(self.namespace, self.name)

    @property
    def is_status(self) -> bool:
        """True if the request writes the status subresource."""
        return self.subresource == "status"

    @property
    def is_leaving(self) -> bool:
        """True if the object is being deleted after this update."""
        return bool(text_at(self.object, "metadata", "deletionTimestamp"))

    @property
    def changes_annotations(self) -> bool:
        """True if the annotations have changed."""
        return object_at(self.object, "metadata", "annotations") != object_at(self.old, "metadata", "annotations")

    @property
    def changes_labels(self) -> bool:
        """True if the labels have changed."""
        return object_at(self.object, "metadata", "labels") != object_at(self.old, "metadata", "labels")

    @property
    def changes_finalizers(self) -> bool:
        """True if the finalizers have changed."""
        return value_at(self.object, "metadata", "finalizers") != value_at(self.old, "metadata", "finalizers")

    def changes(self, field: str) -> bool:
        """Return True if this top-level field has changed. Always True for a new object."""
        return self.operation is not Operation.UPDATE or self.object.get(field) != self.old.get(field)


def parse_review(body: bytes) -> Review:
    """Read an AdmissionReview. Raises MalformedReviewError with a text for people."""
    try:
        document = parsed(body)
    except orjson.JSONDecodeError as error:
        if DEPTH_LIMIT in error.msg:
            raise MalformedReviewError("the object is nested too deeply") from None
        raise MalformedReviewError(f"the body is not valid JSON: {error.msg}") from None
    if not isinstance(document, dict):
        raise MalformedReviewError("the body is not a JSON object")
    request = object_at(document, "request")
    uid = text_at(request, "uid")
    if document.get("apiVersion") != REVIEW_API_VERSION or document.get("kind") != REVIEW_KIND:
        raise MalformedReviewError(f"the body is not an {REVIEW_API_VERSION} {REVIEW_KIND}", uid)
    if not uid:
        raise MalformedReviewError("request.uid is missing")
    return _review(request, uid, small=len(body) <= SMALL)


def _review(request: JsonObject, uid: str, *, small: bool) -> Review:
    operation = text_at(request, "operation")
    if operation not in set(Operation):
        raise MalformedReviewError("request.operation is none of CREATE, UPDATE, DELETE and CONNECT", uid)
    new, old = _optional_object(request, "object", uid), _optional_object(request, "oldObject", uid)
    return Review(
        uid=uid,
        operation=Operation(operation),
        resource=text_at(request, "resource", "resource"),
        subresource=text_at(request, "subResource"),
        namespace=text_at(request, "namespace"),
        name=text_at(request, "name") or _name(request),
        user=_user(object_at(request, "userInfo")),
        object=new,
        old=old,
        dry_run=request.get("dryRun") is True,
        bulky=not small and (_is_bulky(new) or _is_bulky(old)),
    )


def _is_bulky(document: JsonObject) -> bool:
    """Return True if an object has very many values. Data that the API server adds itself does not count."""
    metadata = {name: value for name, value in object_at(document, "metadata").items() if name != "managedFields"}
    return holds_more_than({**document, "metadata": metadata}, BULKY)


def _name(request: JsonObject) -> str:
    """Return the object's own name, because a request to delete a whole collection contains none."""
    return text_at(request, "object", "metadata", "name") or text_at(request, "oldObject", "metadata", "name")


def _optional_object(request: JsonObject, field: str, uid: str) -> JsonObject:
    found = request.get(field)
    if found is None:
        return {}
    if not isinstance(found, dict):
        raise MalformedReviewError(f"request.{field} is not a JSON object", uid)
    return found


def _user(document: JsonObject) -> User:
    groups = value_at(document, "groups")
    names = groups if isinstance(groups, list) else []
    return User(text_at(document, "username"), frozenset(name for name in names if isinstance(name, str)))
