"""Unbound and BIND as validating resolvers with a private trust anchor.

They forward every question to one port of the loopback address, never iterate, and send from that address.
"""

from dataclasses import dataclass, field

from e2e.nameservers.server import HOST, NameServer

_UNBOUND = """server:
  interface: {host}@{port}
  outgoing-interface: {host}
  do-ip6: no
  do-not-query-localhost: no
  username: ""
  chroot: ""
  pidfile: ""
  directory: "{folder}"
  use-syslog: no
  val-log-level: 2
  log-servfail: yes
  module-config: "validator iterator"
  trust-anchor: ". DS {anchor}"
  trust-anchor-signaling: no
  infra-cache-min-rtt: 2000
forward-zone:
  name: "."
  forward-addr: {host}@{upstream}
  forward-first: no
"""
_BIND = """options {{
  directory "{folder}"; pid-file none; session-keyfile none; lock-file none;
  listen-on port {port} {{ {host}; }}; listen-on-v6 {{ none; }}; query-source address {host};
  forward only; forwarders {{ {host} port {upstream}; }}; blackhole {{ !{host}; any; }};
  dnssec-validation yes; trust-anchor-telemetry no; empty-zones-enable no; max-cache-size 16m;
  send-cookie no; # the servers behind the one port would disagree about it
}};
controls {{ }};
trust-anchors {{ . static-ds {numbers} "{digest}"; }};
"""


@dataclass(slots=True, kw_only=True)
class Validator(NameServer):
    """A resolver that trusts the DS `anchor` for the root, and asks the port `upstream`."""

    anchor: str
    upstream: int
    zones: list[str] = field(default_factory=list)

    def forget(self) -> None:
        """Do nothing, because its cache ends with the process."""

    def _write(self, template: str, **more: str) -> str:
        file = self.folder / f"{self.program}.conf"
        file.write_text(template.format(host=HOST, port=self.port, folder=self.folder, upstream=self.upstream, **more))
        return str(file)


class Unbound(Validator):
    """unbound."""

    @property
    def program(self) -> str:
        """The name of its program."""
        return "unbound"

    def configure(self) -> list[str]:
        """Write unbound.conf."""
        return ["-d", "-c", self._write(_UNBOUND, anchor=self.anchor)]


class BindValidator(Validator):
    """named."""

    @property
    def program(self) -> str:
        """The name of its program."""
        return "named"

    def configure(self) -> list[str]:
        """Write named.conf."""
        numbers, _, digest = self.anchor.rpartition(" ")
        return ["-g", "-4", "-n", "1", "-c", self._write(_BIND, numbers=numbers, digest=digest)]
