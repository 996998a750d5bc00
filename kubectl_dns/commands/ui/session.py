"""What stays the same while a console runs: the user, the cluster and the options."""

import subprocess
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ConnectionOptions, namespace_of
from kubectl_dns.terminal.commands import list_flags
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api.meta import ObjectKey


@dataclass(frozen=True, slots=True)
class Session:
    """One run of the console."""

    socket: Path
    context: str
    user: str
    home: str
    """The namespace of --namespace, or of the context."""
    only_home: bool = False
    zone: ObjectKey | None = None
    servers: Sequence[str] | None = None
    """The name servers to query instead of a Zone's own. None forbids all queries."""
    allow_changes: bool = False
    flags: Sequence[str] = ()
    """The options that a command needs to reach the same cluster."""


def begin(
    cluster: Cluster, connection: ConnectionOptions, zone: str, servers: Sequence[str] | None, *, allow_changes: bool
) -> Session:
    """Sign in, and find the Zone of --zone. Raises CommandError."""
    user = _user(cluster, is_impersonating=any(flag.startswith("--as") for flag in connection.flags))
    home = namespace_of(connection)
    return Session(
        socket=cluster.path,
        context=_context(connection),
        user=user,
        home=home,
        only_home=bool(connection.namespace),
        zone=typed_names.find_zone(cluster, zone, home) if zone else None,
        servers=servers,
        allow_changes=allow_changes,
        flags=list_flags(),
    )


def _user(cluster: Cluster, *, is_impersonating: bool) -> str:
    review = {"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}
    try:
        answer = cluster.request("POST", f"/apis/{review['apiVersion']}/selfsubjectreviews", review)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND} or is_impersonating:
            raise
        return "an unknown user"
    return str(answer.document["status"]["userInfo"]["username"])


def _context(connection: ConnectionOptions) -> str:
    command = ["kubectl", "config", "view", "--minify", "-o=jsonpath={.contexts[].name}", *connection.flags]
    found = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 — the user's kubectl
    return found.stdout.strip() or "none"
