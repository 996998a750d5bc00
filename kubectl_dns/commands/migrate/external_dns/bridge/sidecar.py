"""Finds the container of a webhook provider in the pod of ExternalDNS. Pure."""

import re

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.shapes import objects, text, texts
from kubectl_dns.commands.migrate.external_dns.table.bridge import URL

PORT = 8888
"""The default port of the protocol."""
_LOCAL = re.compile(r"http://(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::(\d{1,5}))?/?", re.IGNORECASE)
_BY_HAND = "Set up an instance of the bridge and its Zones yourself, and add --zone"
_OFF = {"", "0", "0s", "false"}
_CAUTIONS = {
    "DRY_RUN": "is copied. While it is on, the provider ignores writes, and no change is Programmed",
    "CACHE": "is copied. Turn off a cache of records: dnsapi must read what the provider has now",
}
"""Words in the names of a provider's settings, and what to say about them."""


def port(draft: Draft) -> int | None:
    """Return the port of the provider. The report never has the URL, which may contain a password."""
    if match := _LOCAL.fullmatch(draft.get_value(URL) or f"http://localhost:{PORT}"):
        return int(match[1] or 80)
    words = (
        "is not http://localhost:PORT. The protocol has no authentication, so the bridge calls only a container of its "
        f"own pod, by HTTP and without a path. {_BY_HAND}"
    )
    draft.revise(URL, SettingOutcome.REFUSED, words)
    return None


def container(draft: Draft) -> Document | None:
    """Return the only other container that keeps running, or the only one that is named like a webhook."""
    found = draft.installation
    lasting = [other for other in objects(found.pod, "initContainers") if other.get("restartPolicy") == "Always"]
    others = [other for other in (*objects(found.pod, "containers"), *lasting) if other is not found.container]
    named = [other for other in others if "webhook" in str([other.get(key) for key in ("name", "image", "args")])]
    if len(named or others) != 1:
        problem = "several containers that may be" if others else "no container for"
        draft.revise("provider", SettingOutcome.REFUSED, f"the pod has {problem} the webhook provider. {_BY_HAND}")
        return None
    (chosen,) = named or others
    subject = f"container {text(chosen, 'name')}"
    draft.notes = [note for note in draft.notes if note.subject != subject]
    draft.note(SettingOutcome.TRANSLATED, subject, "bridge.instances")
    _caution(draft, chosen, subject)
    return chosen


def _caution(draft: Draft, chosen: Document, subject: str) -> None:
    settings = [
        (text(entry, "name"), entry.get("valueFrom") or text(entry, "value")) for entry in objects(chosen, "env")
    ]
    flags = (re.fullmatch(r"(--[\w-]{1,80})(?:=(.*))?", word) for word in texts(chosen, "args"))
    settings += [(flag[1], "true" if flag[2] is None else flag[2]) for flag in flags if flag]
    for name in (name for name, value in settings if str(value).lower() not in _OFF):
        for word in (word for word in _CAUTIONS if word in name.upper().replace("-", "_")):
            draft.note(SettingOutcome.REMARK, f"{name} of {subject}", _CAUTIONS[word])
