"""The regular expressions of a domain filter, with the meaning that they have in ExternalDNS. Pure."""

from dataclasses import dataclass

from libdnsapi.rules.access.patterns import matches_anywhere

_PUNYCODE = "xn--"


@dataclass(frozen=True, slots=True)
class RegexFilter:
    """Two RE2 expressions; None does not restrict."""

    include: str | None = None
    exclude: str | None = None

    def admits(self, name: str) -> bool:
        """Whether `include` is found in a name and `exclude` is not. The name is searched in Unicode, with its `*.`."""
        if self.include is None and self.exclude is None:
            return True
        text = ".".join(map(_decoded, name.split(".")))
        if self.exclude is not None and matches_anywhere(self.exclude, text):
            return False
        return self.include is None or matches_anywhere(self.include, text)


def _decoded(label: str) -> str:
    """Return a label in Unicode. One that only looks like Punycode stays as it is."""
    if not label.startswith(_PUNYCODE):
        return label
    try:
        # Punycode can give surrogates, which RE2 cannot read; encoding refuses them.
        return label.removeprefix(_PUNYCODE).encode().decode("punycode").encode().decode()
    except UnicodeError:
        return label
