"""Unbound and BIND as resolvers that iterate from a private root.

They cannot reach the real one: their hints replace it, they may ask only loopback addresses, and they send from one.
Neither serves stale answers.
"""

from dataclasses import dataclass, field
from ipaddress import IPv4Network

from e2e.nameservers.server import HOST, NameServer, StartError

ROOT_SERVER = "root.servers.example"
_ELSEWHERE = sorted(IPv4Network("0.0.0.0/0").address_exclude(IPv4Network("127.0.0.0/8")))
_UNBOUND = """server:
  interface: {host}@{port}
  outgoing-interface: {host}
  do-ip6: no
  do-not-query-localhost: no
  root-hints: "{folder}/hints"
  username: ""
  chroot: ""
  pidfile: ""
  directory: "{folder}"
  use-syslog: no
  log-servfail: yes
  module-config: "iterator"
  serve-expired: no
  infra-cache-min-rtt: 1000 # a server on a busy machine is not silent
""" + "".join(f"  do-not-query-address: {network}\n" for network in _ELSEWHERE)
_BIND = """options {{
  directory "{folder}"; pid-file none; session-keyfile none; lock-file none;
  listen-on port {port} {{ {host}; }}; listen-on-v6 {{ none; }};
  port {servers_port}; query-source address {host}; blackhole {{ !127.0.0.0/8; any; }};
  dnssec-validation no; empty-zones-enable no; max-cache-size 16m;
  stale-answer-enable no; resolver-query-timeout 25000;
}};
controls {{ }};
zone "." {{ type hint; file "hints"; }};
"""


@dataclass(slots=True, kw_only=True)
class Resolver(NameServer):
    """A resolver whose root server has the address `root`. All servers listen at `servers_port`."""

    root: str
    servers_port: int
    zones: list[str] = field(default_factory=list)

    def forget(self) -> None:
        """Do nothing, because its cache ends with the process."""

    def _write(self, template: str) -> str:
        (self.folder / "hints").write_text(f". 3600 NS {ROOT_SERVER}.\n{ROOT_SERVER}. 3600 A {self.root}\n")
        file = self.folder / f"{self.program}.conf"
        file.write_text(template.format(host=HOST, port=self.port, folder=self.folder, servers_port=self.servers_port))
        return str(file)


class Unbound(Resolver):
    """unbound. It asks only port 53."""

    _patience = "  discard-timeout: 0\n"
    """Otherwise it drops an answer that took 1.9 s, and expects the client to ask again."""

    def start(self) -> None:
        """Start it. Older versions drop no answer, and refuse that option."""
        try:
            super().start()
        except StartError as error:
            if "discard-timeout" not in str(error):
                raise
            self._patience = ""
            super().start()

    @property
    def program(self) -> str:
        """The name of its program."""
        return "unbound"

    def configure(self) -> list[str]:
        """Write unbound.conf."""
        assert self.servers_port == 53
        return ["-d", "-c", self._write(_UNBOUND + self._patience)]


class BindResolver(Resolver):
    """named."""

    @property
    def program(self) -> str:
        """The name of its program."""
        return "named"

    def configure(self) -> list[str]:
        """Write named.conf."""
        return ["-g", "-4", "-n", "1", "-c", self._write(_BIND)]
