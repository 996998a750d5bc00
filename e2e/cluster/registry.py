"""Debian's container registry on a loopback address, with the certificate of the cluster."""

import json
from collections.abc import Iterator
from contextlib import contextmanager

from e2e.cluster import isolation
from e2e.cluster.layout import Layout
from e2e.cluster.programs import ClusterError
from e2e.polling import eventually
from e2e.toolchain import daemons

USER = "owner"
TOKEN = "rehearsal"  # noqa: S105 — for a registry that lives a few minutes, in the node's own network
_TOKEN_HASH = "$2y$05$abcdefghijklmnopqrstuuJJJe5RxCDT7k6nKby9oXQblnVsj3UvG"  # noqa: S105 — the bcrypt hash of TOKEN


@contextmanager
def serve(layout: Layout, address: str, *, on_node: bool, is_private: bool = False) -> Iterator[None]:
    """Run a registry, whose content stays for the next one at this address. Raises ClusterError, DeadlineError."""
    tls = {"certificate": str(layout.pki / "server.crt"), "key": str(layout.pki / "server.key")}
    config = {
        "version": "0.1",
        "storage": {"filesystem": {"rootdirectory": str(layout.directory / "registries" / address)}},
        "http": {"addr": address, "tls": tls},
    }
    if is_private:
        users = layout.config("registry.htpasswd")
        users.write_text(f"{USER}:{_TOKEN_HASH}\n")
        config["auth"] = {"htpasswd": {"realm": "rehearsal", "path": str(users)}}
    file = layout.config("registry.json")
    file.write_text(json.dumps(config))

    log = layout.log("registry")
    log.unlink(missing_ok=True)
    command = ["docker-registry", "serve", str(file)]
    daemon = daemons.start(
        "registry", isolation.inside(layout, command) if on_node else isolation.confined(command), layout.pids, log=log
    )
    try:
        eventually(lambda: "listening on" in log.read_text() or not daemon.alive, what="the registry")
        if not daemon.alive:
            raise ClusterError(f"the registry did not start: {log.read_text().strip()}")
        yield
    finally:
        daemons.stop_recorded("registry", layout.pids)
