"""Words the Warning Events of source objects: the host, the cause, and the next step. Pure."""

import re
from collections.abc import Collection
from itertools import islice

from libdnsapi.api.advice.sources import MORE_HOSTS, find_event_step
from libdnsapi.sources.objects.annotations import SourceFinding
from libdnsapi.sources.objects.endpoints import INVALID_HOSTNAME
from libdnsapi.sources.objects.namespace_limits import TOO_MANY_NAMES

HOSTS_SHOWN = 3
_WORD = re.compile(r"[\w*-]+(?:\.[\w-]+)*")


def word_warning(finding: SourceFinding, hosts: Collection[str]) -> str:
    """Return the message of a Warning about some of these host names.

    For example: `www.example.com: ClusterDNSProvider main has no Zone for it. Add the Zone, or correct the name.`
    """
    message = _put_hosts_first(finding, hosts)
    step = "" if finding.step else find_event_step(finding.reason)
    return f"{message.removesuffix('.')}. {step}" if step else message


def _put_hosts_first(finding: SourceFinding, hosts: Collection[str]) -> str:
    # A name that is invalid or left out is none of the object's hosts, and its note begins with it.
    if not hosts or finding.reason in {INVALID_HOSTNAME, TOO_MANY_NAMES}:
        return finding.note
    first_word = finding.note.partition(" ")[0].removesuffix(":")
    if first_word in hosts:
        return finding.note

    mentioned = [word for word in dict.fromkeys(_WORD.findall(finding.note)) if word in hosts]
    concerned = mentioned or hosts
    shown = ", ".join(islice(concerned, HOSTS_SHOWN))
    if len(concerned) > HOSTS_SHOWN:
        shown += MORE_HOSTS
    return f"{shown}: {finding.note}"
