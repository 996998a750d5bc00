"""What a user may do, and which requests fail for another reason."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from tests.kubectl_dns.connection.requests import Request, refuse

READ = ("get", "list")
WRITE = ("create", "update", "patch", "delete")
LEDGERS = ("zoneunits", "zoneunitslices")


@dataclass(frozen=True)
class Right:
    """A rule of a role. An empty field stands for all: `Right()` allows everything, in the whole cluster."""

    namespace: str = ""
    resources: Collection[str] = ()
    verbs: Collection[str] = ()
    but: Collection[str] = ()
    """Resources that the rule leaves out."""

    def allows(self, verb: str, resource: str, namespace: str) -> bool:
        if self.namespace and namespace != self.namespace:
            return False
        if self.resources and resource not in self.resources:
            return False
        if self.verbs and verb not in self.verbs:
            return False
        return resource not in self.but


ADMIN = (Right(),)


def make_owner_rights(namespace: str) -> list[Right]:
    """Allow everything within a namespace. The Namespace object itself is not within it."""
    return [Right(namespace, but=["namespaces"])]


def make_team_rights(namespace: str, verbs: Collection[str] = ()) -> list[Right]:
    """Allow what a team usually may do. Ledgers and histories are only for the owners of Zones."""
    return [Right(namespace, verbs=verbs, but=["namespaces", *LEDGERS, "zonehistories"])]


def is_allowed(rights: Sequence[Right], verb: str, resource: str, namespace: str) -> bool:
    return any(right.allows(verb, resource, namespace) for right in rights)


def check_rights(rights: Sequence[Right], user: str, request: Request) -> None:
    # A role in a namespace can allow reading that Namespace.
    namespace = request.name if request.resource == "namespaces" else request.namespace
    if is_allowed(rights, request.verb, request.resource, namespace):
        return
    scope = f'in the namespace "{namespace}"' if namespace else "at the cluster scope"
    raise refuse(403, f'{request.resource} is forbidden: User "{user}" cannot {request.verb} resource {scope}')


@dataclass(frozen=True)
class Fault:
    """Each request whose path or query contains `text` fails with this status."""

    text: str
    status: int
    message: str = "refused"

    def check(self, path: str) -> None:
        if self.text in path:
            raise refuse(self.status, self.message)


def forbid(*texts: str) -> list[Fault]:
    """Refuse single paths to a user who may otherwise use them."""
    return [Fault(text, 403, 'it is forbidden: User "me" cannot use resource') for text in texts]
