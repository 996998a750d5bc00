"""Reads the container of ExternalDNS from a Deployment or another workload, as the kubelet would start it."""

import re
import shlex

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.installation import Installation, SecretKey, version_of
from kubectl_dns.commands.migrate.external_dns.notes import Note, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading import azure_file
from kubectl_dns.commands.migrate.external_dns.reading.object_finder import ObjectFinder
from kubectl_dns.commands.migrate.external_dns.reading.shapes import as_text, at, mapping, objects, text, texts
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.inputs.limits import SUBSTITUTED_CHARACTERS
from kubectl_dns.terminal.errors import CommandError

TEMPLATES = {
    **dict.fromkeys(("Deployment", "DaemonSet", "StatefulSet"), "spec.template"),
    "CronJob": "spec.jobTemplate.spec.template",
}
"""Where each kind of workload has its pod."""
SIDECAR = "is not copied: dnsapi runs no init containers, and no sidecar but a webhook provider"
_IMAGE = re.compile(r"(?:^|/)external-?dns(?:-rhel\d+|-fips)?(?:[:@][^/]*)?$")
_REFERENCE = re.compile(r"\$\$|\$\(([\w.-]+)\)")


def container_of(workload: Document) -> Document | None:
    """Return the container that runs ExternalDNS: the one with its two required flags, or else with its image."""
    if (path := TEMPLATES.get(str(workload.get("kind")))) is None:
        return None
    containers = objects(workload, f"{path}.spec.containers")
    found = [container for container in containers if _has_flags(container)]
    found = found or [container for container in containers if _IMAGE.search(text(container, "image"))]
    return found[0] if len(found) == 1 else _only_controller(found, workload)


def _only_controller(found: list[Document], workload: Document) -> Document | None:
    controllers = [container for container in found if "--webhook-server" not in texts(container, "args")]
    if len(controllers) > 1:
        name = text(workload, "metadata.name")
        raise CommandError(f"{name} runs ExternalDNS in several containers", "Pass a manifest for each of them.")
    return next(iter(controllers), None)


def _has_flags(container: Document) -> bool:
    words = " ".join(str(container.get(key)) for key in ("command", "args", "env"))
    return all(re.search(rf"--{flag}[= ']|EXTERNAL_DNS_{flag.upper()}'", words) for flag in ("source", "provider"))


def read_installation(workload: Document, container: Document, finder: ObjectFinder, request: Request) -> Installation:
    """Return the arguments and variables of a container, with `$(NAME)` replaced."""
    namespace = text(workload, "metadata.namespace") or request.namespace
    found = Installation(text(workload, "metadata.name") or "external-dns", namespace, workload["kind"])
    request = request.select_options(found.name, found.title)
    found.version = version_of(text(container, "image"))
    pod = mapping(workload, TEMPLATES[found.kind])

    # The arguments can refer to the variables, so those come first.
    _add_variables(found, container, finder, request)
    found.pod = mapping(pod, "spec")
    found.container = container
    found.words = _arguments(container, found)
    found.arguments = [_expanded(word, found, request) for word in found.words]
    found.literals = {*texts(container, "command"), *texts(container, "args")}
    found.literals |= {f"{text(entry, 'name')}={text(entry, 'value')}" for entry in objects(container, "env")}
    found.mounts = [text(mount, "mountPath") for mount in objects(container, "volumeMounts")]

    account = finder.find("ServiceAccount", text(pod, "spec.serviceAccountName") or "default", namespace)
    annotations = mapping(pod, "metadata.annotations") | mapping(account, "metadata.annotations")
    found.annotations = {key: str(value) for key, value in annotations.items()}

    for other in (*objects(pod, "spec.containers"), *objects(pod, "spec.initContainers")):
        if other is not container:
            found.notes.append(Note(SettingOutcome.UNSUPPORTED, f"container {text(other, 'name')}", SIDECAR))
    azure_file.read(found, finder, request)
    return found


def _add_variables(found: Installation, container: Document, finder: ObjectFinder, request: Request) -> None:
    """Add a container's variables. --var overrides those of `envFrom`, and `env` overrides both."""
    for source in objects(container, "envFrom"):
        _add_all(found, source, finder)
    for name in found.variables.keys() & request.variables.keys():
        found.variables[name] = request.variable(name) or ""
    for variable in objects(container, "env"):
        _add(found, variable, finder, request)


def _add_all(found: Installation, source: Document, finder: ObjectFinder) -> None:
    """Add the variables of one entry of `envFrom`. Of a Secret, only the keys are used."""
    kind, path = ("Secret", "secretRef") if "secretRef" in source else ("ConfigMap", "configMapRef")
    name = text(source, f"{path}.name")
    if (data := finder.data(kind, name, found.namespace)) is None:
        words = "cannot be read, and its variables may set any flag. Add its manifest with --filename"
        found.notes.append(Note(SettingOutcome.WIDER, f"envFrom {kind} {name}", words))
        found.unread_secrets += [name] if kind == "Secret" else []
    for key, value in (data or {}).items():
        variable = text(source, "prefix") + key
        found.variables[variable] = f"$({variable})" if kind == "Secret" else value
        found.secrets.pop(variable, None)
        if kind == "Secret":
            found.secrets[variable] = SecretKey(name, key)


def _add(found: Installation, variable: Document, finder: ObjectFinder, request: Request) -> None:
    name = text(variable, "name")
    value = None
    found.secrets.pop(name, None)
    if secret := mapping(variable, "valueFrom.secretKeyRef"):
        found.secrets[name] = SecretKey(text(secret, "name"), text(secret, "key"))
    elif source := mapping(variable, "valueFrom.configMapKeyRef"):
        value = (finder.data("ConfigMap", text(source, "name"), found.namespace) or {}).get(text(source, "key"))
    elif at(variable, "valueFrom.fieldRef.fieldPath") == "metadata.namespace":
        value = found.namespace or None
    elif not variable.get("valueFrom"):
        value = _expanded(as_text(variable.get("value"), f"the variable {name}"), found, request)
    value = request.variable(name) if value is None else value
    found.variables[name] = f"$({name})" if value is None else value


def _expanded(word: str, found: Installation, request: Request) -> str:
    def value(match: re.Match[str]) -> str:
        if match[1] is None:
            return "$"
        found.referenced.add(match[1])
        known = found.variables.get(match[1], request.variable(match[1]))
        found.substituted += len(known or "")
        if found.substituted > SUBSTITUTED_CHARACTERS:
            raise CommandError(f"with $({match[1]}), variables add more than {SUBSTITUTED_CHARACTERS:,} characters")
        return match[0] if known is None else known

    return _REFERENCE.sub(value, word)


def _arguments(container: Document, found: Installation) -> list[str]:
    """Return the words after the program's name. A shell's variables become `$(NAME)`."""
    command = texts(container, "command")
    words = [*command, *texts(container, "args")]
    if command and re.fullmatch(r"(.*/)?(ba|a|da)?sh", command[0]):
        script = next((word for word in words[1:] if not word.startswith("-")), "").replace("\\\n", " ")
        try:
            words = shlex.split(re.sub(r"\$(?:\{(\w+)\}|(\w+))", r"$(\1\2)", script), comments=True)
        except ValueError as error:
            raise CommandError(f"the shell script of {found.title} has an open quote") from error
    elif not command:
        return words
    start = next((number for number, word in enumerate(words) if word.rpartition("/")[2] == "external-dns"), 0)
    start = start if all(not word.startswith("--") or word == "--" for word in words[:start]) else 0
    if words[:start] not in ([], ["exec"]):
        found.notes.append(
            Note(SettingOutcome.WIDER, "command", "runs something before ExternalDNS, which may set any flag")
        )
    return words[start + 1 :]
