"""The arguments and variables of the provider's container, without any value that could be a secret. Pure.

Every provider has its own names for passwords. So a value is printed only if its name is known to be harmless. A
command copies the others from the running workload into a Secret.
"""

import re
from collections.abc import Iterator

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.bridge.copies import Copies
from kubectl_dns.commands.migrate.external_dns.installation import unresolved
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, objects, text, texts

_HARMLESS = re.compile(
    r"(?:^|[-_])(?:address|ca|cert|cloud|dir|endpoint|file|format|host|level|limit|path|policy|port|prefix|provider"
    r"|proxy|region|scope|server|site|size|source|time|timeout|ttl|type|tz|urls?|version|view)$",
    re.IGNORECASE,
)
_DOMAINS = re.compile(r"(?:^|[-_])(?:domains?|exclusion|filters?|zones?)$", re.IGNORECASE)
_REFERENCE = re.compile(r"\$\([\w.-]+\)")
_SUSPICIOUS = re.compile(r"(?<!\0)@|[?=\n]|[A-Za-z0-9]{20}")
"""Matches a password or a token in an address. A null character stands for a reference."""
_FLAG = re.compile(r"(--[a-z][\w.-]{0,80}|-[a-z][a-z.-]{0,80})(?:=(.*))?", re.DOTALL)
_TAKES_SECRET = re.compile(r"(?:key|pass|password|secret|token)$")
"""Matches a flag whose next word is its value, even if that looks like a flag."""


def is_harmless(name: str, value: str) -> bool:
    """Return True if the value of a variable or flag is complete and cannot be a secret."""
    rest = _REFERENCE.sub("\0", value)
    if unresolved(rest):
        return False
    if not rest.strip("\0") or rest.lower() in {"true", "false"} or _DOMAINS.search(name):
        return True
    return bool(_HARMLESS.search(name)) and not _SUSPICIOUS.search(rest)


def variables(container: Document, copies: Copies) -> Iterator[Document]:
    """Yield the provider container's `env` entries, rewritten to refer to the copied Secrets and ConfigMaps."""
    for entry in objects(container, "env"):
        name = text(entry, "name")
        value = text(entry, "value")
        if source := mapping(entry, "valueFrom"):
            yield {"name": name, "valueFrom": {key: _source(key, mapping(source, key), copies) for key in source}}
        elif is_harmless(name, value):
            yield {"name": name, "value": value}
        else:
            yield copies.of_variable(name, value)


def _source(key: str, reference: Document, copies: Copies) -> Document:
    if kind := {"secret": "Secret", "config": "ConfigMap"}.get(key[:6]):
        return copies.renamed(kind, reference)
    return {name: value for name, value in reference.items() if name != "containerName"}


def variable_sources(container: Document, copies: Copies) -> Iterator[Document]:
    """Yield the entries of `envFrom`."""
    for entry in objects(container, "envFrom"):
        yield entry | {
            key: _source(key, mapping(entry, key), copies) for key in ("secretRef", "configMapRef") if at(entry, key)
        }


def words(container: Document, copies: Copies) -> tuple[list[str], list[str]]:
    """Return the command and the arguments. A value that may be a secret is replaced by a variable."""
    command = texts(container, "command")
    found = []
    flag = ""
    for word in (*command, *texts(container, "args")):
        match = None if _TAKES_SECRET.search(flag) else _FLAG.fullmatch(word)
        if match and match[2] is not None:
            found.append(
                word if is_harmless(match[1], match[2]) else f"{match[1]}={copies.of_flag(match[1], match[2])}"
            )
        elif match or (is_harmless(flag, word) if flag else _is_command(word)):
            found.append(word)
        else:
            found.append(copies.of_flag(flag, word))
        flag = word if match and match[2] is None else ""
    return found[: len(command)], found[len(command) :]


def _is_command(word: str) -> bool:
    """Return True for the path of a program, a subcommand such as `serve`, or a reference."""
    return is_harmless("", word) or bool(re.fullmatch(r"\.?/[\w./-]{1,200}|[a-z]{1,12}(-[a-z]{1,12}){0,4}|--", word))
