"""Commands that copy a container's Secrets, ConfigMaps and inline values into dnsapi's namespace. Pure.

No value passes through this program. The copies have new names, so that they replace nothing.
"""

import json
import re
from dataclasses import dataclass, field
from itertools import pairwise

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.shapes import text, texts
from kubectl_dns.commands.migrate.external_dns.reading.workloads import TEMPLATES
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.steps import Step

_ALL = '{{$s := ""}}{{range $k, $v := .%s}}{{$s}}{{printf "%%q:%%q" $k $v}}{{$s = ","}}{{end}}'
_EXPANDED = re.compile(r"\$[$(]")
"""Matches what the kubelet replaces in a workload, but not in a Secret."""


@dataclass(slots=True)
class Copies:
    """The Secrets, ConfigMaps and values to copy for a container. `original` is that container in the workload."""

    draft: Draft
    original: Document
    prefix: str
    objects: dict[tuple[str, str], str] = field(default_factory=dict)
    """The name of the copy, by kind and name."""
    inline: dict[str, str] = field(default_factory=dict)
    """For each key of the new Secret, a template that finds its value in the container."""
    of_flags: list[Document] = field(default_factory=list)
    """The variables that the arguments now refer to."""

    def renamed(self, kind: str, reference: Document, key: str = "name") -> Document:
        """Return a reference to the copy of a Secret or ConfigMap."""
        name = text(reference, key)
        return reference | {key: self.objects.setdefault((kind, name), f"{self.prefix}-{name}"[:253].rstrip(".-"))}

    def of_variable(self, name: str, value: str) -> Document:
        """Return a variable that takes its value from the new Secret."""
        template = '{{range .env}}{{if eq .name %s}}{{printf "%%q" .value}}{{end}}{{end}}' % json.dumps(name)  # noqa: UP031 — braces
        return self._moved(name, name, template, can_copy=not _EXPANDED.search(value))

    def of_flag(self, flag: str, value: str) -> str:
        """Return `$(NAME)` for the value of a flag. It stands after `=`, or is the next word."""
        name = "ARG_" + re.sub(r"\W", "_", flag.lstrip("-")).upper()
        size = len(flag) + 1
        written = [*texts(self.original, "command"), *texts(self.original, "args")]
        is_there = f"{flag}={value}" in written or (flag, value) in pairwise(written)
        of_word = (
            f'{{{{if eq $p "{flag}"}}}}{{{{printf "%q" .}}}}'
            f'{{{{else if and (ge (len .) {size}) (eq (slice . 0 {size}) "{flag}=")}}}}'
            f'{{{{printf "%q" (slice . {size})}}}}{{{{end}}}}{{{{$p = .}}}}'
        )
        loops = "".join(
            f"{{{{range .{key}}}}}{of_word}{{{{end}}}}" for key in ("command", "args") if self.original.get(key)
        )
        can_copy = is_there and bool(flag) and not _EXPANDED.search(value)
        self.of_flags.append(self._moved(flag or "an argument", name, '{{$p := ""}}' + loops, can_copy=can_copy))
        return f"$({name})"

    def _moved(self, subject: str, key: str, template: str, *, can_copy: bool) -> Document:
        if not can_copy or key in self.inline or not re.fullmatch(r"[-.\w]{1,253}", key, re.ASCII):
            words = "may have a secret, and cannot be copied. Put it into a Secret, and let a variable refer to that"
            self.draft.note(SettingOutcome.REFUSED, f"{subject[:253]} of the provider's container", words)
        self.inline[key] = template
        return {"name": key, "valueFrom": {"secretKeyRef": {"name": self.prefix, "key": key}}}

    def steps(self) -> list[Step]:
        """Return the instruction that copies the container's Secrets, ConfigMaps and inline values, if it has any."""
        lines = [self._object_copy(kind, name, copy) for (kind, name), copy in self.objects.items()]
        lines += [self._inline_copy()] if self.inline else []
        words = (
            "Copy what the provider's container needs, while ExternalDNS is installed; this prints no value. "
            "If a tool maintains an original, let it maintain the copy:"
        )
        return [Step(words, tuple(lines))] if lines else []

    def _object_copy(self, kind: str, name: str, copy: str) -> str:
        parts = ("data",) if kind == "Secret" else ("data", "binaryData")
        return self._piped(kind, name, kind, copy, {part: _ALL % part for part in parts})

    def _inline_copy(self) -> str:
        found = self.draft.installation
        is_init = self.original.get("restartPolicy") == "Always"
        containers = f".{TEMPLATES[found.kind]}.spec.{'initContainers' if is_init else 'containers'}"
        pairs = ",".join(f'"{key}":{template}' for key, template in self.inline.items())
        test = f"eq .name {json.dumps(text(self.original, 'name'))}"
        content = f"{{{{range {containers}}}}}{{{{if {test}}}}}{pairs}{{{{end}}}}{{{{end}}}}"
        return self._piped(found.kind, found.name, "Secret", self.prefix, {"stringData": content})

    def _piped(self, kind: str, name: str, new_kind: str, new_name: str, parts: dict[str, str]) -> str:
        head = json.dumps({"apiVersion": "v1", "kind": new_kind, "metadata": {"name": new_name}}, separators=(",", ":"))
        template = head[:-1] + "".join(f',"{part}":{{ {content} }}' for part, content in parts.items()) + "}"
        namespace = self.draft.installation.in_namespace
        read = ["get", kind.lower(), name, *namespace, "--output", f"go-template={template}"]
        write = ["apply", "--server-side", "--namespace", self.draft.release_namespace, "-f", "-"]
        return f"{spell_kubectl(*read)} | {spell_kubectl(*write)}"
