"""A parser for cel-python's grammar.

The grammar is read as a file. An import of the package would also load its evaluators and their date libraries.
"""

import re
from functools import cache
from importlib.metadata import distribution

from lark import Lark, Token


@cache
def parser() -> Lark:
    """Return the parser. The first call builds its tables, which takes about 0.2 s."""
    return Lark.open(
        str(distribution("cel-python").locate_file("celpy/cel.lark")),
        parser="lalr",
        start="expr",
        g_regex_flags=re.MULTILINE,
        lexer_callbacks={"IDENT": _name_or_boolean},
        propagate_positions=True,
        maybe_placeholders=False,
        priority="invert",
    )


def _name_or_boolean(token: Token) -> Token:
    """Tell booleans from names, because the grammar's pattern for names matches both."""
    return Token("BOOL_LIT", token.value) if token.value in {"true", "false"} else token
