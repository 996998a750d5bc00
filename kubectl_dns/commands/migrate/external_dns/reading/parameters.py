"""Sets one value as Helm's `--set` does."""

import re
from collections.abc import Sequence
from typing import Any

from kubectl_dns.client.cluster import Document

_KEY = r"(?:\\.|[^\\.\[=,])+"
_STEP = rf"{_KEY}(?:\[\d{{1,3}}\]){{0,2}}"
_PATH = re.compile(rf"{_STEP}(?:\.{_STEP}){{0,16}}")
_WORDS = {"true": True, "false": False, "null": None}


def is_path(path: str) -> bool:
    r"""Return True for a path such as `env[0].name` or `annotations.example\.com/role`."""
    return bool(_PATH.fullmatch(path))


def with_parameter(values: Document, path: str, text: str, *, is_string: bool = False) -> Document:
    """Return the values with a text or a list `{a,b}` at a path. Numbers stay texts, as in flags."""
    steps = [int(index) if index else _plain(key) for index, key in re.findall(rf"\[(\d+)\]|({_KEY})", path)]
    is_list = text.startswith("{") and text.endswith("}") and not text.startswith("{{")
    parts = re.findall(r"(?:\\.|[^\\,])+", text[1:-1]) if is_list else [text]
    items = [_plain(part) if is_string else _WORDS.get(part.lower(), _plain(part)) for part in parts]
    return dict(_placed(values, steps, items if is_list else items[0]))


def _plain(text: str) -> str:
    return re.sub(r"\\(.)", r"\1", text)


def _placed(old: object, steps: Sequence[str | int], value: object) -> Any:  # noqa: ANN401 — whatever a file has
    if not steps:
        return value
    step, *rest = steps
    if isinstance(step, str):
        members = old if isinstance(old, dict) else {}
        return members | {step: _placed(members.get(step), rest, value)}
    items = [*old] if isinstance(old, list) else []
    items += [None] * (step + 1 - len(items))
    items[step] = _placed(items[step], rest, value)
    return items
