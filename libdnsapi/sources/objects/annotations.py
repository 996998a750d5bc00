"""The annotations that users of ExternalDNS write, under both of its prefixes. Pure."""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from difflib import get_close_matches
from typing import NamedTuple

from libdnsapi.api.advice.differences import Difference
from libdnsapi.api.advice.sources import REMARKS
from libdnsapi.api.deletions.policy_keys import looks_like_policy
from libdnsapi.api.durations import read_seconds
from libdnsapi.api.externaldns.open_endpoints import CONTROLLER
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from libdnsapi.api.source_metadata.names import ANNOTATION_PREFIXES
from libdnsapi.sources.objects.routing_options import ANNOTATION, SETTINGS

UNSUPPORTED = "AnnotationNotSupported"
KNOWN = frozenset(
    {
        "access",
        "alias",
        "alias-hosted-zone-id",
        "aws-evaluate-target-health",
        "aws-hosted-zone-id",
        "aws-target-hosted-zone",
        "cloudflare-proxied",
        "cloudflare-record-comment",
        "cloudflare-tags",
        "cluster-provider",
        "controller",
        "dualstack",
        "endpoints-type",
        "gateway-hostname-source",
        "hostname",
        "ingress",
        "ingress-hostname-source",
        "internal-hostname",
        "provider",
        "set-identifier",
        "target",
        "target-from",
        "ttl",
        *(ANNOTATION + name for name in SETTINGS),
    }
)
"""The supported annotation names, under either prefix."""
DUALSTACK = (
    ("alb.ingress.kubernetes.io/ip-address-type", ("dualstack", "dualstack-without-public-ipv4")),
    ("service.beta.kubernetes.io/aws-load-balancer-ip-address-type", ("dualstack",)),
)
"""Annotations of the AWS Load Balancer Controller, and the values that give the load balancer IPv6 addresses too."""
YES_OR_NO = ("true", "false")
_SHORT = {"1": "true", "t": "true", "0": "false", "f": "false"}
INVALID_OPTION = "InvalidOption"
CHOICES = {
    "access": ("public", "private"),
    "alias": (*YES_OR_NO, "A", "AAAA"),
    "aws-evaluate-target-health": YES_OR_NO,
    "cloudflare-proxied": YES_OR_NO,
    "dualstack": YES_OR_NO,
}
"""The valid values of each option, in upper or lower case. Other values have no effect."""
TTL_MAX = 2147483647
_NEARLY_EQUAL = 0.85
NOTE_MAX_LENGTH = 500
MOST_REPORTED = 100
"""How many invalid names or targets of one list get a finding. One is enough to keep the published records."""
_LONGEST_TTL = 64
"""The maximum length of a text that is parsed as a TTL. No valid TTL is longer."""


class Subject(NamedTuple):
    """A host name, with a record type and a set identifier as far as they are known."""

    name: str = ""
    type: str = ""
    identifier: str = ""


@dataclass(frozen=True, slots=True)
class SourceFinding:
    """Something to report about a source object. `reason` is the Event's reason, and `note` is its message.

    `pipelines` are the affected pipelines, for the metric. A quiet finding is only counted there. With
    `report_after_delay`, it is reported only if it still applies some seconds later.
    """

    reason: str
    note: str
    warning: bool = True
    pipelines: str = ""
    quiet: bool = False
    report_after_delay: bool = False
    difference: Difference | None = None
    """The deliberate difference from ExternalDNS that it reports."""
    lacks_targets: bool = False
    """True if it says only that targets are missing. A pipeline's default targets can make that untrue."""
    entry: int | None = None
    """The index of the DNSEndpoint's entry that it is about."""
    subject: Subject = field(default=Subject(), compare=False)
    """The record that it is about. The Event of a DNSEndpoint names the entries that ask for it."""
    step: str = field(default="", compare=False)
    """The next step, if the reason has several. The note ends with it."""

    @property
    def refuses(self) -> bool:
        """False for a remark about a record that is published all the same."""
        return self.reason not in REMARKS


class Annotations:
    """One object's annotations by their names without prefix; the first prefix wins.

    A blank value counts as not set, because charts write blanks for unset values.
    """

    def __init__(self, annotations: Mapping[str, str]) -> None:
        """Read the supported prefixes."""
        self._annotations = annotations

    def get(self, name: str) -> str | None:
        """Return a value without surrounding white space, or None if it is missing or blank under all prefixes."""
        for prefix in ANNOTATION_PREFIXES:
            if text := self._annotations.get(prefix + name, "").strip():
                return text
        return None

    def written(self, name: str) -> str | None:
        """Return a value unchanged, even a blank one. None if it is missing under all prefixes."""
        return next((self._annotations[p + name] for p in ANNOTATION_PREFIXES if p + name in self._annotations), None)

    def even_blank(self, name: str) -> str | None:
        """Like `get`, but return a blank value if there is no other."""
        return self.get(name) or self.written(name)

    def items(self, name: str) -> tuple[str, ...]:
        """Return the comma-separated items of a value, trimmed, each once, in their order."""
        found = (item.strip() for item in (self.get(name) or "").split(","))
        return tuple(dict.fromkeys(item for item in found if item))

    def flag(self, name: str) -> bool | None:
        """Return a boolean annotation, or None if it is neither true nor false."""
        return yes_or_no(self.get(name))

    @property
    def prefix_differences(self) -> tuple[Difference, ...]:
        """How the object can differ in ExternalDNS, which reads only one prefix."""
        used = [any(key.startswith(prefix) for key in self._annotations) for prefix in ANNOTATION_PREFIXES]
        return (Difference.MIXED_PREFIXES if all(used) else Difference.EITHER_PREFIX,) if any(used) else ()

    def disagreements(self) -> tuple[SourceFinding, ...]:
        """Report the annotations that have different values under the two prefixes."""
        first, second = ANNOTATION_PREFIXES
        given = {key: text.strip() for key, text in self._annotations.items() if text.strip()}
        names = sorted(key.removeprefix(first) for key in given if key.startswith(first))
        return tuple(
            SourceFinding(
                "AnnotationsDisagree",
                f"{first}{name} and {second}{name} differ; the first one is used. Remove the second.",
            )
            for name in names
            if given.get(second + name, given[first + name]) != given[first + name]
        )

    def unsupported(self) -> tuple[SourceFinding, ...]:
        """Report the annotations under our prefixes that are not supported."""
        keys = (key for key in self._annotations if key.startswith(ANNOTATION_PREFIXES))
        unknown = sorted(key for key in keys if key.partition("/")[2] not in KNOWN)
        if not unknown:
            return ()
        note = f"not supported, ignored: {', '.join(unknown)}"
        prefix, _, name = unknown[0].partition("/")
        if meant := get_close_matches(name.lower(), KNOWN, n=1, cutoff=_NEARLY_EQUAL):
            note = f"{note}. Did you mean {prefix}/{meant[0]}?"
        return (SourceFinding(UNSUPPORTED, note[:NOTE_MAX_LENGTH]),)

    def misplaced_policies(self) -> tuple[SourceFinding, ...]:
        """Report a deletion policy. Somebody relies on it to keep a record."""
        keys = sorted(key for key, value in self._annotations.items() if looks_like_policy(key, value))
        if not keys:
            return ()
        step = (
            f"To keep one, put {DELETION_POLICY_ANNOTATION}=Retain on its RecordSet, which needs the permission of the "
            "Zone's owner"
        )
        note = f"{keys[0][:100]} has no effect on this object, and keeps none of its records. {step}"
        return (SourceFinding("PolicyWithoutEffect", note, step=step),)

    def meaningless(self) -> tuple[SourceFinding, ...]:
        """Report the options that have invalid values."""
        given = ((name, self.get(name)) for name in CHOICES)
        return tuple(found for name, text in given if text is not None and (found := choice_problem(name, name, text)))

    @property
    def dualstack(self) -> bool:
        """Whether the object says that its load balancer has IPv6 addresses too."""
        if (given := self.flag("dualstack")) is not None:
            return given
        return any(self._annotations.get(key, "").strip() in values for key, values in DUALSTACK)

    @property
    def ask_for_dns(self) -> bool:
        """Whether the object has any DNS annotation but `controller`."""
        return any(
            key.startswith(prefix) and key != prefix + "controller"
            for key in self._annotations
            for prefix in ANNOTATION_PREFIXES
        )

    @property
    def is_for_us(self) -> bool:
        """Return True if the `controller` annotation assigns the object to us.

        As in ExternalDNS, a blank one does not.
        """
        named = self.written("controller")
        return named is None or named.strip() == CONTROLLER


def yes_or_no(text: str | None) -> bool | None:
    """Parse a boolean. Return None for any other text."""
    return {"true": True, "false": False}.get(text.strip().lower()) if text is not None else None


def spelled_out(key: str, text: str) -> str:
    """Return the value of an annotation or property, with the short forms that ExternalDNS takes written in full."""
    return _SHORT.get(text.strip().lower(), text) if key.endswith("cloudflare-proxied") else text


def choice_problem(shown: str, option: str, text: str) -> SourceFinding | None:
    """Return a message if an option's value is invalid. `shown` is the option's name as the user wrote it."""
    choices = CHOICES[option]
    if text.strip().lower() in map(str.lower, ("", *choices)):
        return None
    note = f"{shown} is {text[:40]!r}, which is ignored: use one of {', '.join(choices)}"
    return SourceFinding(INVALID_OPTION, note, difference=Difference.INVALID_VALUES)


def ttl_problem(shown: str, text: str) -> SourceFinding | None:
    """Return a message if a TTL is invalid. `shown` says whose annotation it is. "0" means that none is set."""
    if text == "0" or ttl_seconds(text) is not None:
        return None
    return SourceFinding("InvalidTTL", f"{shown} {text[:40]!r} is neither seconds nor a duration such as 1m30s")


def ttl_seconds(text: str) -> int | None:
    """Read a TTL: whole seconds, or a Go duration such as 1m30s; None for anything else."""
    text = text.strip()
    if len(text) > _LONGEST_TTL:
        return None
    is_whole_number = text.isascii() and text.isdigit()
    seconds = int(text) if is_whole_number else int(read_seconds(text) or 0)
    return seconds if 1 <= seconds <= TTL_MAX else None


def note_address_of_others(finding: SourceFinding) -> SourceFinding:
    """Return a remark in place of the warning that a name has no target."""
    name = finding.subject.name or "the name"
    note = f"{name} gets its address from another object of this namespace, because this one has none"
    return replace(finding, note=note, warning=False, step="")
