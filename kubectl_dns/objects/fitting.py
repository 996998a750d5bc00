"""Reads an object that does not fit its model, because another release stored it or because nobody has checked it.

Such an object is never left out. A command would then confirm a deletion that it has not shown, or offer a name that
is taken. So each part that fits is read, and only the others are replaced.
"""

from datetime import UTC, datetime
from enum import StrEnum
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, Union, get_args, get_origin

from pydantic import BaseModel, TypeAdapter, ValidationError

UNKNOWN_TIME = datetime(1970, 1, 1, tzinfo=UTC)
"""Stands for a required time that an object does not have."""


def fit_model[M: BaseModel](model: type[M], document: dict[str, Any], unfit: set[str], path: str = "") -> M:
    """Return as much of a document as the model can hold. Add the paths of the values that it cannot to `unfit`.

    A missing field and a value beyond a limit are not reported, because neither hides anything from the user.
    """
    values: dict[str, Any] = {}
    given = set()
    for name, field in model.model_fields.items():
        key = field.alias or name
        if document.get(key) is not None:
            values[name] = _fit_value(field.annotation, document[key], unfit, f"{path}{key}")
            given.add(name)
        elif field.is_required():
            values[name] = _make_empty(field.annotation)
    return model.model_construct(given, **values)


def read_member[E: StrEnum](words: type[E], text: str) -> E:
    """Return the member for a text. A word of a later release becomes a member that equals none of ours."""
    try:
        return words(text)
    except ValueError:
        member = str.__new__(words, text)
        vars(member).update(_name_=text, _value_=text)
        return member


def _fit_value(annotation: object, value: object, unfit: set[str], path: str) -> object:
    try:
        return _make_adapter(annotation).validate_python(value)
    except ValidationError:
        pass  # the rest of this function finds out which part does not fit

    # An object or a list is read part by part. A plain value of the right type has only broken a limit.
    kind = _unwrap(annotation)
    if isinstance(kind, type) and issubclass(kind, BaseModel) and isinstance(value, dict):
        return fit_model(kind, value, unfit, f"{path}.")
    if get_origin(kind) is tuple and isinstance(value, list):
        return tuple(_fit_value(get_args(kind)[0], entry, unfit, path) for entry in value)
    if type(value) is kind:
        return value

    # This release does not understand the value. Keep what can still be shown.
    unfit.add(path)
    if get_origin(kind) is dict and isinstance(value, dict):
        return {key: entry for key, entry in value.items() if _fits(kind, {key: entry})}
    if isinstance(kind, type) and issubclass(kind, StrEnum) and isinstance(value, str):
        return read_member(kind, value)
    if get_origin(kind) is Literal and isinstance(value, str):
        return value
    return _make_empty(annotation)


def _fits(annotation: object, value: object) -> bool:
    try:
        _make_adapter(annotation).validate_python(value, strict=True)
    except ValidationError:
        return False
    return True


def _make_empty(annotation: object) -> object:
    """Return the value of a type that says the least."""
    if NoneType in get_args(annotation):
        return None
    kind = _unwrap(annotation)
    if kind is datetime:
        return UNKNOWN_TIME
    if isinstance(kind, type) and issubclass(kind, BaseModel):
        return fit_model(kind, {}, set())
    if isinstance(kind, type) and issubclass(kind, StrEnum):
        return read_member(kind, "")
    plain = get_origin(kind) or kind
    return plain() if isinstance(plain, type) else ""


def _unwrap(annotation: object) -> object:
    """Return a type without its limits, and without `| None`."""
    while get_origin(annotation) in (Annotated, Union, UnionType):
        annotation = get_args(annotation)[0]
    return annotation


_ADAPTERS: dict[int, tuple[object, TypeAdapter[object]]] = {}
"""By the id of an annotation, which may have no hash. An entry keeps its annotation alive, so no id is used again."""


def _make_adapter(annotation: Any) -> TypeAdapter[object]:  # noqa: ANN401 — any type of a field
    if id(annotation) not in _ADAPTERS:
        _ADAPTERS[id(annotation)] = annotation, TypeAdapter(annotation)
    return _ADAPTERS[id(annotation)][1]
