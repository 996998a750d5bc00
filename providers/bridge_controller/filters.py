"""The domain filter of a provider, which ignores changes outside of it without an error. Pure."""

from collections.abc import Iterable

import msgspec
import re2

from bridge_controller.values import canonical_name
from libdnsapi.provider import is_subdomain


class DomainFilter(msgspec.Struct, frozen=True, rename="camel"):
    """The answer to `GET /`. The protocol's specification says `filters`, and ExternalDNS's code sends `include`."""

    filters: tuple[str, ...] | None = None
    include: tuple[str, ...] | None = None
    exclude: tuple[str, ...] | None = None
    regex_include: str | None = None
    regex_exclude: str | None = None

    def has(self, name: str) -> bool:
        """Return True if the provider accepts changes of this name. Regular expressions replace the lists."""
        if self.regex_include or self.regex_exclude:
            is_excluded = bool(self.regex_exclude and re2.search(self.regex_exclude, name))
            return not is_excluded and bool(re2.search(self.regex_include or "", name))
        included = _domains((*(self.include or ()), *(self.filters or ())))
        return (not included or _is_in(name, included)) and not _is_in(name, _domains(self.exclude or ()))


def read_filter(content: bytes) -> DomainFilter:
    """Read the answer to `GET /`. Raises ValueError."""
    found = msgspec.json.decode(content, type=DomainFilter | None) or DomainFilter()
    options = re2.Options()
    options.log_errors = False
    try:
        for pattern in (found.regex_include, found.regex_exclude):
            re2.compile(pattern or "", options)
    except re2.error:
        raise ValueError("not a regular expression") from None
    return found


def _domains(listed: Iterable[str]) -> list[str]:
    return [domain for text in listed if (domain := canonical_name(text.strip()))]


def _is_in(name: str, domains: Iterable[str]) -> bool:
    """Return True if a domain has the name. One that begins with a dot has only the names below it."""
    return any(name.endswith(domain) if domain.startswith(".") else is_subdomain(name, domain) for domain in domains)
