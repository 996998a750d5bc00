"""BIND: journals beside the zone files; IXFR from the journal."""

import signal
from dataclasses import dataclass

import dns.flags
import dns.message
import dns.opcode
import dns.query

from e2e.nameservers.server import HOST, NameServer
from e2e.polling import eventually

_OPTIONS = """key "{key.name}." {{ algorithm {key.algorithm}; secret "{key.secret}"; }};
options {{
  directory "{folder}"; pid-file "{folder}/pid"; session-keyfile "{folder}/session.key"; lock-file none;
  listen-on port {port} {{ {host}; }}; listen-on-v6 {{ none; }};
  recursion no; dnssec-validation no; notify no; empty-zones-enable no; max-journal-size 50m;
  allow-query {{ any; }}; allow-transfer {{ {transfer}; }};
}};
controls {{ }};
dnssec-policy quick {{
  keys {{ csk lifetime unlimited algorithm 13; }};
  dnskey-ttl 3; max-zone-ttl 5; zone-propagation-delay 1; publish-safety 1; retire-safety 1;
}};
"""
_ZONE = 'zone "{zone}" {{ {role} {more} }};\n'


@dataclass(slots=True)
class Bind(NameServer):
    """named."""

    zone_options: str = ""
    """More statements for each zone."""
    inline: bool = True
    """Whether it signs a copy of each zone. Updates then go to the unsigned zone, and reads follow a moment later."""
    policy: str = "default"
    """Its dnssec-policy. With `quick`, the CDS appears after seconds."""
    takes_updates: bool = True

    @property
    def program(self) -> str:
        """The name of its program."""
        return "named"

    def configure(self) -> list[str]:
        """Write named.conf."""
        transfer = f'key "{self.key.name}."' if self.transfers else "none"
        text = _OPTIONS.format(key=self.key, folder=self.folder, port=self.port, host=HOST, transfer=transfer)
        text += "".join(_ZONE.format(zone=zone, role=self._role(zone), more=self.zone_options) for zone in self.zones)
        (self.folder / "named.conf").write_text(text)
        return ["-g", "-c", f"{self.folder}/named.conf", "-n", "1"]

    def _role(self, zone: str) -> str:
        role = f'type primary; file "{self.zone_file(zone).name}";'
        if self.takes_updates:
            role += f' allow-update {{ key "{self.key.name}."; }};'
        signing = f" dnssec-policy {self.policy}; inline-signing {'yes' if self.inline else 'no'};"
        return role + signing if self.signed else role

    def reload(self) -> None:
        """Apply the present fields while it keeps answering."""
        assert self.daemon is not None
        self.configure()
        self.daemon.send_signal(signal.SIGHUP)

    def forget(self) -> None:
        """Remove the journals, and the zone files into which BIND may have copied them when it stopped."""
        for file in (*self.folder.glob("*.jnl"), *self.folder.glob("*.zone"), *self.folder.glob("*.signed")):
            file.unlink()


@dataclass(slots=True, kw_only=True)
class BindSecondary(Bind):
    """A secondary with the key of its primary. Nobody notifies it, so it lags until `catch_up`."""

    primary: NameServer
    forwards: bool = True
    """Whether it forwards updates to the primary."""

    def _role(self, zone: str) -> str:
        del zone
        source = f'{HOST} port {self.primary.port} key "{self.key.name}."'
        senders = "any" if self.forwards else "none"
        return f"type secondary; primaries {{ {source}; }}; allow-update-forwarding {{ {senders}; }};"

    def catch_up(self, zone: str) -> None:
        """Notify it, and wait until it has the primary's serial."""
        notify = dns.message.make_query(zone, "SOA", flags=dns.flags.AA)
        notify.set_opcode(dns.opcode.NOTIFY)
        dns.query.tcp(notify, HOST, port=self.port, timeout=30)
        eventually(lambda: self.serial(zone) == self.primary.serial(zone), what="a secondary with the latest serial")
