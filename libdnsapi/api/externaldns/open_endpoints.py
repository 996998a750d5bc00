"""DNSEndpoints as a CRD without types stores them. An entry of the wrong form does not hide the other entries."""

from pydantic import Field, ValidationError, field_validator

from libdnsapi.api.externaldns.dnsendpoint import DNSEndpoint, DNSEndpointSpec, EndpointEntry

CHART_VALUE = "sources.dnsEndpoints.enabled"
CONTROLLER = "dns-controller"
"""An object whose annotation `controller` has another value is not ours."""
UNKNOWN_TYPE = "?"
MOST_ENTRIES = 40_000
"""More than the 1.5 MiB of an object have room for, if each entry has a name and a target."""
MOST_MISTAKES = 10_000
"""Of entries whose form, name or type is wrong. Each can cost twenty times as much as a good one."""
_FORMS = {
    "dnsName": "a string, such as www.example.com",
    "recordType": "a string, such as A",
    "targets": 'a list of strings, such as ["192.0.2.10"]; put numbers and texts with a colon in quotes',
    "recordTTL": "a number of seconds, such as 300",
    "setIdentifier": "a string; put it in quotes",
    "providerSpecific": "a list of names and values that are strings; put true, false and numbers in quotes",
}


class UnfitEntry(EndpointEntry):
    """An entry of the wrong form. It has the fields that fit, which tell what it may have published before."""

    problem: str
    """What is wrong, beginning with the field."""


class OpenSpec(DNSEndpointSpec):
    """The entries, some of which may be `UnfitEntry`."""

    @field_validator("endpoints", mode="before")
    @classmethod
    def _one_by_one(cls, value: object) -> object:
        return tuple(map(_entry, value)) if isinstance(value, list) else value


class OpenDNSEndpoint(DNSEndpoint):
    """A DNSEndpoint whose entries are read one by one."""

    spec: OpenSpec = Field(default_factory=OpenSpec)
    """The record sets."""


class _BoundedSpec(DNSEndpointSpec):
    @field_validator("endpoints", mode="before")
    @classmethod
    def _up_to_limits(cls, value: object) -> object:
        if not isinstance(value, list):
            return value
        entries = []
        mistakes = 0
        for written in value[: MOST_ENTRIES + 1]:
            entries.append(_entry(written))
            mistakes += isinstance(entries[-1], UnfitEntry)
            if mistakes > MOST_MISTAKES:
                break
        return tuple(entries)


class BoundedDNSEndpoint(DNSEndpoint):
    """Like `OpenDNSEndpoint`, but it ends with the first entry past a limit. Only for readers that then refuse it."""

    spec: _BoundedSpec = Field(default_factory=_BoundedSpec)
    """The record sets."""


def entry_path(index: int) -> str:
    """Return the field path of an entry."""
    return f"spec.endpoints[{index}]"


def _entry(written: object) -> EndpointEntry:
    if not isinstance(written, dict):
        return UnfitEntry(record_type=UNKNOWN_TYPE, problem="must be an object with dnsName, recordType and targets")
    given = {name: value for name, value in written.items() if name in _FORMS and value is not None}
    try:
        return EndpointEntry.model_validate(given)
    except ValidationError as error:
        wrong = dict.fromkeys(str(detail["loc"][0]) for detail in error.errors())
    fitting = {name: value for name, value in given.items() if name not in wrong}
    fitting |= {"recordType": UNKNOWN_TYPE} if "recordType" in wrong else {}
    problem = ". ".join(f"{name} must be {_FORMS[name]}" for name in wrong)
    return UnfitEntry.model_validate(fitting | {"problem": problem})
