"""Route 53's routing policies in other tools' files. Each reader names its fields; the rules here are for all."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace

from kubectl_dns.objects.members import HEALTH_CHECK, POLICIES
from kubectl_dns.readers.found import FieldError, ImportedRecordSet, flag
from libdnsapi.dns.rdata import Body

GEOPROXIMITY = "geoproximity routing is not supported"
CIDR = "IP-based (CIDR) routing is not supported"
TRAFFIC_POLICY = "it belongs to a traffic policy"
LOCATION = ("continent", "country", "subdivision")


def routed(
    imported: ImportedRecordSet, identifier: object, given: Mapping[str, object], unsupported: str = ""
) -> ImportedRecordSet:
    """Return a record set with its set identifier and policy, or with the reason why it is left out.

    `given` has the file's values under the names of our options, and those of `geolocation` beside them.
    """
    if not isinstance(identifier, str | None):
        raise FieldError("a set identifier that is not a text: write numbers and words such as `no` in quotes")
    texts = {name: str(value).strip() for name, value in given.items() if value is not None}
    options = dict(_options({name: text for name, text in texts.items() if text}))
    left = unsupported or imported.left or _problem(identifier or "", options)
    return replace(imported, set_identifier=identifier or "", routing=options or None, left=left)


def _options(texts: Mapping[str, str]) -> Iterator[tuple[str, object]]:
    if weight := texts.get("weight"):
        yield "weight", int(weight.partition(".")[0]) if re.fullmatch(r"[-+]?[0-9]{1,9}(\.0*)?", weight) else weight
    if "failover" in texts:
        yield "failover", texts["failover"].capitalize()
    if "latencyRegion" in texts:
        yield "latencyRegion", texts["latencyRegion"].lower()
    if location := {name: texts[name].upper() for name in LOCATION if name in texts}:
        yield "geolocation", location
    if flag(texts.get("multiValueAnswer"), "multivalue answer"):
        yield "multiValueAnswer", True
    if HEALTH_CHECK in texts:
        yield HEALTH_CHECK, texts[HEALTH_CHECK].lower()


def _problem(identifier: str, options: Body) -> str:
    policies = [name for name in POLICIES if name in options]
    if not identifier and policies:
        return "it has a routing policy, but no set identifier"
    if not identifier:
        return "it has a health check, which only a record set with a routing policy can have" if options else ""
    if isinstance(options.get("weight"), str):
        return f"its weight {options['weight'][:20]} is not a whole number"
    if len(policies) > 1:
        return f"it has several routing policies: {', '.join(policies)}"
    return "" if policies else "it has a set identifier, but no routing policy"
