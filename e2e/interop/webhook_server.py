"""A real ExternalDNS as a webhook server. It needs no cluster, and always listens on the same port."""

import os
import socket
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from shutil import which

from e2e.nameservers.server import HOST, NameServer
from e2e.polling import eventually
from e2e.toolchain import daemons
from e2e.toolchain.ports import free_ports, is_free

PORT = 8888
URL = f"http://{HOST}:{PORT}"


def rfc2136_flags(server: NameServer, domain: str, *, transfers: bool = True) -> list[str]:
    """Return the flags for one zone of a DNS server."""
    values = {"host": HOST, "port": server.port, "zone": domain, "tsig-keyname": server.key.name}
    values |= {"tsig-secret": server.key.secret, "tsig-secret-alg": server.key.algorithm}
    flags = [f"--rfc2136-{name}={value}" for name, value in values.items()]
    return ["--provider=rfc2136", *flags, *(["--rfc2136-tsig-axfr"] if transfers else [])]


@contextmanager
def webhook_server(folder: Path, *flags: str) -> Iterator[None]:
    """Run the binary that EXTERNAL_DNS names. Refuses if the port is taken: that could be a real provider."""
    binary = which(os.environ.get("EXTERNAL_DNS", ""))
    assert binary is not None, "name the binary of ExternalDNS: make interop EXTERNAL_DNS=PATH"
    assert is_free(PORT), f"{HOST}:{PORT} is in use, and ExternalDNS's webhook server has no other address"
    log, metrics = folder / "external-dns.log", f"--metrics-address={HOST}:{free_ports(1)[0]}"
    command = [binary, "--webhook-server", "--source=fake", "--policy=sync", metrics, *flags]
    daemon = daemons.start("external-dns", command, folder, log=log, env={"HOME": str(folder)})
    try:
        eventually(lambda: not daemon.alive or _is_listening(), what="ExternalDNS's webhook server")
        assert daemon.alive, log.read_text()
        yield
    finally:
        daemons.kill(daemon)  # as a webhook server, it does not end on SIGTERM
        eventually(lambda: is_free(PORT), what="the end of its last thread, which closes the port")


def _is_listening() -> bool:
    """Connect, and send nothing. A test with `bind` could take the port away from the server that is starting."""
    with socket.socket() as probe:
        return probe.connect_ex((HOST, PORT)) == 0
