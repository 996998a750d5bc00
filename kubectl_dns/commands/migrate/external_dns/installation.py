"""One ExternalDNS, as it was read from a cluster or a file."""

import re
from dataclasses import dataclass, field

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.notes import Note, Option, blank, variable
from libdnsapi.api.meta import ObjectKey

Version = tuple[int, ...]
"""The numbers of a version, such as (0, 21). Empty if the version is unknown."""
OF_POD = ("dnsConfig", "dnsPolicy", "hostAliases", "hostNetwork", "imagePullSecrets", "nodeSelector")
"""Fields of a pod that a provider's container may depend on. Both charts have values of the same names."""
_PLACEHOLDER = re.compile(r"\$\(([\w.-]+)\)|\$\{([A-Za-z_][\w.-]*)[^{}]{0,200}\}")
_HELM = re.compile(r"\{\{-? *(?:\$?\.(?:Values|Release|Chart)\b|include |tpl |template )")


@dataclass(frozen=True, slots=True)
class SecretKey:
    """A key of a Secret in the namespace of ExternalDNS."""

    name: str
    key: str


@dataclass(slots=True)
class Installation:
    """The container of ExternalDNS, with the relevant facts about its pod."""

    name: str
    namespace: str
    """The namespace, or "" if the file does not name one."""
    kind: str = "Deployment"
    arguments: list[str] = field(default_factory=list)
    variables: dict[str, str] = field(default_factory=dict)
    """The environment variables. A value that is in a Secret or cannot be read stays `$(NAME)`."""
    secrets: dict[str, SecretKey] = field(default_factory=dict)
    """The variables whose values are in Secrets."""
    literals: set[str] = field(default_factory=set)
    """The arguments, and the variables as NAME=value, as the workload itself has them."""
    referenced: set[str] = field(default_factory=set)
    """The variables that arguments or other variables use."""
    substituted: int = 0
    """The number of characters that variable substitution has added."""
    unread_secrets: list[str] = field(default_factory=list)
    """Secrets of `envFrom` whose keys are not known."""
    annotations: dict[str, str] = field(default_factory=dict)
    """The annotations of the pod and of its service account."""
    mounts: list[str] = field(default_factory=list)
    defaults: dict[str, list[str]] = field(default_factory=dict)
    """Arguments that a chart adds for values that are not set."""
    file_flags: dict[str, str] = field(default_factory=dict)
    """The flags that stand for the members of azure.json. Empty if that file was not read."""
    pod: Document = field(default_factory=dict)
    """The spec of the pod. Like `container`, it may have secrets."""
    container: Document = field(default_factory=dict)
    words: list[str] = field(default_factory=list)
    """The arguments before `$(NAME)` is replaced."""
    gap: str = ""
    """Why `container` lacks parts that a chart adds, and what to do."""
    version: Version = ()
    """The version of ExternalDNS."""
    is_partial: bool = False
    """True if a file of its values is missing."""
    notes: list[Note] = field(default_factory=list)

    @property
    def key(self) -> ObjectKey:
        """The workload's namespace and name."""
        return ObjectKey(self.namespace, self.name)

    @property
    def title(self) -> str:
        """The installation's name in the report."""
        return str(self.key)

    @property
    def in_namespace(self) -> list[str]:
        """The arguments of kubectl that select its namespace."""
        return ["--namespace", self.namespace] if self.namespace else []


def unresolved(value: str) -> str:
    """Say which part of a value is not known, and how to give it; "" if the value is complete."""
    if names := dict.fromkeys(first or second for first, second in _PLACEHOLDER.findall(value)):
        options = " ".join(f"--var {name}=VALUE" for name in names)
        return f"the value has variables that are in a Secret or are not known here. Add {options}"
    if "<path:" in value:
        return "the value is filled in by a plugin of Argo CD. Add --set FLAG=VALUE"
    if _HELM.search(value):
        return "the value is a template of Helm. Pass the output of helm template, or add --set FLAG=VALUE"
    return "the value is encrypted. Decrypt the file, or add --set FLAG=VALUE" if "ENC[" in value else ""


def missing_variables(value: str) -> tuple[Option, ...]:
    """Return a --var option for each variable in a value. `$(NAME)` belongs to one pod, `${NAME}` to all files."""
    return tuple(variable(own or shared, is_shared=not own) for own, shared in _PLACEHOLDER.findall(value))


def with_blanks(value: str) -> str:
    """Replace each variable in a value with a placeholder such as `<NAME>`, for the user to fill in."""
    return _PLACEHOLDER.sub(lambda match: blank(match[1] or match[2]), value)


def version_of(image: str) -> Version:
    """Return the version in an image's tag. Vendors have their own numbers, which do not begin with 0."""
    found = re.search(r":v?(0)\.(\d{1,9})\.(\d{1,9})[^/]*$", image)
    return tuple(map(int, found.groups())) if found else ()
