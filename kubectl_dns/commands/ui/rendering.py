"""Fills the templates. Every value is escaped, and so are its control characters."""

from jinja2 import Environment, PackageLoader, StrictUndefined
from markupsafe import Markup, escape

from kubectl_dns.commands.explain import report
from kubectl_dns.commands.ui.advice import mark_code
from kubectl_dns.commands.ui.visit import link
from kubectl_dns.objects import members
from kubectl_dns.objects.claimed_record import UNMANAGED, ClaimedRecord
from kubectl_dns.shared.history.writes import shown_content, shown_time
from kubectl_dns.terminal.output import COLOURS, count
from libdnsapi.api.printable import printable
from libdnsapi.api.status.states import State

_SHORT_NAME = 36
"""Characters. A name of this length fits into its column."""


def render(template: str, /, **values: object) -> str:
    """Return a page as HTML."""
    return _TEMPLATES.get_template(f"{template}.html").render(values)


def _shown(value: object) -> str:
    """Return a value before it is escaped. Markup comes only from macros and filters that escape."""
    return value if isinstance(value, Markup) else printable(str(value))


def _argument(record: ClaimedRecord) -> str:
    """Return the NAME by which `explain` finds a record. For a full name, it explains only the winner of a conflict."""
    if record.unclaimed == UNMANAGED:
        return record.name
    may_have_lost = record.summary.state in {State.CONFLICT, State.REFUSED}
    return record.name if record.has_full_name and not may_have_lost else f"rset/{record.owner}"


def _break_at_dots(name: str) -> Markup:
    """Return a name as HTML. A long one may wrap before a dot, or else it would in the middle of a label."""
    text = printable(name)
    if len(text) <= _SHORT_NAME:
        return escape(text)
    return Markup("<wbr>.").join(text.split("."))


def _colour(word: str) -> str:
    """Return the colour that a word has in the terminal."""
    return COLOURS.get(report.SIGNS.get(word, word), "grey")


_TEMPLATES = Environment(
    loader=PackageLoader(__package__),
    autoescape=True,
    finalize=_shown,
    undefined=StrictUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
    auto_reload=False,
)
_TEMPLATES.globals.update(link=link, content=shown_content)
_TEMPLATES.filters.update(
    advice=mark_code,
    argument=_argument,
    breakable=_break_at_dots,
    colour=_colour,
    counted=count,
    headline=report.headline,
    key="/".join,
    request_headline=report.request_headline,
    routing=members.described,
    time=shown_time,
)
