"""Commands that copy credentials into the pipeline's Secret. No value passes through this program. Pure."""

import json
from collections.abc import Mapping

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import PREFIX
from kubectl_dns.commands.migrate.external_dns.installation import Installation, SecretKey, unresolved
from kubectl_dns.shared.accounts.secrets import create_command, store_step
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS

_CONTAINERS = "{{range .spec.template.spec.containers}}%s{{end}}"


def require(draft: Draft, variables: Mapping[str, str], what: str) -> None:
    """Give the pipeline a Secret. `variables` has the variable of ExternalDNS for each of its keys."""
    name = f"{draft.name[:240].rstrip('.-')}-credentials"
    found = draft.installation
    draft.put("spec.credentialsRef.name", name)
    draft.put(f"{PIPELINE_PROVIDERS[draft.spec['type']].name}.settings.secretNamespaces", [draft.home])
    create = create_command(name, draft.home)
    stored = {key: source for key, variable in variables.items() if (source := _stored(found, variable))}
    written = {key: template for key, variable in variables.items() if (template := _written(found, variable))}
    if len(stored) == len(variables):
        step = Step(f"Copy {what}; this prints no value:", tuple(_copies(found, stored, name, draft.home)))
    elif len(written) == len(variables) and found.kind != "CronJob":
        template = "".join(f'{key}={template}{{{{"\\n"}}}}' for key, template in written.items())
        read = _get(found, found.kind.lower(), found.name, template)
        step = Step(f"Copy {what}; this prints no value:", (f"{read} | {create} --from-env-file=/dev/stdin",))
    else:
        step = store_step(what, name, draft.home, variables)
    draft.steps.append(step)


def _stored(found: Installation, variable: str) -> SecretKey | None:
    """Return the key of the Secret that a variable, or its flag, takes its whole value from."""
    value = _argument(found, variable) or found.variables.get(variable)
    if value is None and variable and len(found.unread_secrets) == 1:
        return SecretKey(found.unread_secrets[0], variable)
    return next((source for name, source in found.secrets.items() if value == f"$({name})"), None)


def _flag(variable: str) -> str:
    return "--" + variable.removeprefix(PREFIX).lower().replace("_", "-")


def _argument(found: Installation, variable: str) -> str:
    flag = _flag(variable)
    joined = (word.removeprefix(f"{flag}=") for word in found.arguments if word.startswith(f"{flag}="))
    apart = (value for word, value in zip(found.arguments, found.arguments[1:], strict=False) if word == flag)
    return next(joined, "") or next(apart, "")


def _written(found: Installation, variable: str) -> str:
    """Return a kubectl template that extracts an inline credential from the workload, or "" if it is not inline."""
    if (value := _argument(found, variable)) and f"{_flag(variable)}={value}" in found.literals:
        start = f"{_flag(variable)}="
        test = f'and (gt (len .) {len(start)}) (eq (slice . 0 {len(start)}) "{start}")'
        loops = (
            f"{{{{range .{key}}}}}{{{{if {test}}}}}{{{{slice . {len(start)}}}}}{{{{end}}}}{{{{end}}}}"
            for key in ("command", "args")
        )
        return _CONTAINERS % "".join(loops) if "$(" not in value else ""
    value = "" if _argument(found, variable) else found.variables.get(variable, "")
    if value and f"{variable}={value}" in found.literals and not value.startswith("file:") and not unresolved(value):
        return _CONTAINERS % f'{{{{range .env}}}}{{{{if eq .name "{variable}"}}}}{{{{.value}}}}{{{{end}}}}{{{{end}}}}'
    return ""


def _copies(found: Installation, stored: Mapping[str, SecretKey], name: str, home: str) -> list[str]:
    """Return a copy command for each source Secret. Each has its own field manager, to keep the others' keys."""
    commands = []
    for number, source in enumerate(dict.fromkeys(secret.name for secret in stored.values()), 1):
        data = (
            f'"{key}":"{{{{index .data {json.dumps(secret.key)}}}}}"'
            for key, secret in stored.items()
            if secret.name == source
        )
        head = json.dumps({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": name}}, separators=(",", ":"))
        template = f'{head[:-1]},"data":{{{",".join(data)}}}}}'
        apply = ["apply", "--server-side", f"--field-manager=migrate-{number}", "--namespace", home, "-f", "-"]
        commands.append(f"{_get(found, 'secret', source, template)} | {spell_kubectl(*apply)}")
    return commands


def _get(found: Installation, kind: str, name: str, template: str) -> str:
    return spell_kubectl("get", kind, name, *found.in_namespace, "--output", f"go-template={template}")
