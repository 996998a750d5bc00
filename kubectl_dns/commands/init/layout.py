"""Lays out the advice of `init` as lines of a screen."""

import re
from collections.abc import Iterator

from kubectl_dns.commands.init import advice
from kubectl_dns.shared.accounts.model import ZoneRequest
from kubectl_dns.terminal.wrapping import wrap_text

MAX_WIDTH = 100
_CODE_INDENT = " " * 5
_CONTINUATION = " \\"
_COMMAND_STARTS = ("kubectl ", "--set")
_BEFORE_OPTION = re.compile(r" (?=--)")


def lay_out_advice(request: ZoneRequest, width: int) -> Iterator[str]:
    """Yield the lines of the result, and then those of the steps."""
    yield from wrap_text(f"These manifests describe the protected Zone {request.namespace}/{request.name}.", width)
    for fact in advice.list_facts(request):
        yield from wrap_text(fact, width, "- ")

    yield "Next, take these steps. Skip those that are done:"
    for number, step in enumerate(advice.list_steps(request), 1):
        yield from wrap_text(step.text, width, f"{number}. ")
        for code in step.lines:
            for line in _fold_command(code, width - len(_CODE_INDENT)):
                yield _CODE_INDENT + line


def _fold_command(code: str, width: int) -> list[str]:
    """Break a long command before its options, so that a shell still reads it as one. Other code stays whole."""
    if len(code) <= width or not code.startswith(_COMMAND_STARTS):
        return [code]
    start, *options = _BEFORE_OPTION.split(code)
    lines = [start]
    for option in options:
        longer = f"{lines[-1]} {option}"
        if len(longer + _CONTINUATION) <= width:
            lines[-1] = longer
        else:
            lines[-1] += _CONTINUATION
            lines.append(f"  {option}")
    return lines
