"""Where the sources allow underscores and slashes in the names of A, AAAA, TXT, CNAME, MX, CAA and NS. Pure.

RecordSets allow more. A pipeline needs `spec.compatibility` for that, or an upgrade would start to publish such names.
"""

import re

from libdnsapi._sources.objects.readings import WITH_OPT_IN
from libdnsapi.api.dns.bodies import RecordContent, RecordType
from libdnsapi.dns.names import UNDERSCORE_TYPES
from libdnsapi.dns.problems import Problem

ALLOWED_WITH = f" (allowed with {WITH_OPT_IN})"
_SERVICE_LABEL = re.compile(r"_[a-z0-9][^_]*")


def narrow_problem(name: str, *, underscores: bool) -> str | None:
    """Return why the sources refuse a name that RecordSets allow. `underscores` allows one at the start of a label."""
    if "/" in name:
        return "must be a DNS name, not a URL"
    for label in name.split("."):
        if "_" in label and not underscores:
            return f'label "{label}" must not have "_": underscore labels are for the names of TXT and CNAME records'
        if "_" in label and not _SERVICE_LABEL.fullmatch(label):
            return f'label "{label}" may have "_" only as its first character, before a letter or a digit: write _name'
    return None


def owner_problem(name: str, type_: RecordType) -> str | None:
    """Return why the sources refuse the name of a record set."""
    return None if type_.has_rdata else narrow_problem(name, underscores=type_ in UNDERSCORE_TYPES)


def target_problems(content: RecordContent) -> list[Problem]:
    """Return why the sources refuse the names that a record set refers to."""
    found = ((path, narrow_problem(name, underscores=content.cname is not None)) for path, name in content.targets())
    return [Problem(path, message) for path, message in found if message is not None]
