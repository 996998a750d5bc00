"""Anchors that are defined again. YAML allows that, and kubectl and Helm read it, but PyYAML refuses it."""

import re
from collections import Counter
from typing import Any

import yaml

_ANCHOR = re.compile(r"&([\w-]+)")


def distinct(text: str, loader: Any) -> str:  # noqa: ANN401 — PyYAML's loaders have no common type
    """Return the text with a new name for each repeated anchor. An alias means the latest one (YAML 1.2, 3.2.2.2)."""
    names = _ANCHOR.findall(text)
    if len(set(names)) == len(names):
        return text
    text = text.lstrip("\ufeff")  # libyaml does not count a byte order mark
    defined = Counter[str]()
    parts = []
    start = 0
    for token in yaml.scan(text, loader):
        if isinstance(token, yaml.DocumentStartToken):
            defined.clear()
        elif isinstance(token, yaml.AnchorToken | yaml.AliasToken):
            defined[token.value] += isinstance(token, yaml.AnchorToken)
            if defined[token.value] > 1 and token.end_mark:
                parts += [text[start : token.end_mark.index], f"--again-{defined[token.value]}"]
                start = token.end_mark.index
    return "".join((*parts, text[start:]))
