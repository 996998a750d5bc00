"""Knot DNS: all changes stand in its journal, zone files stay as they were written first."""

import shutil
import subprocess
from dataclasses import dataclass

from e2e.nameservers.programs import find_server
from e2e.nameservers.server import HOST, NameServer

_SETTINGS = """server:
    rundir: "{folder}"
    listen: {host}@{port}
    udp-workers: 1
    tcp-workers: 1
    background-workers: 1
log:
  - target: stderr
    any: info
database:
    storage: "{folder}/db"
key:
  - id: {key.name}.
    algorithm: {key.algorithm}
    secret: "{key.secret}"
acl:
  - id: writer
    address: {host}
    key: {key.name}.
    action: [{actions}]
    {update_types}
{parent}
policy:
  - id: signing
    nsec3: {nsec3}
    propagation-delay: 1
    {submission}
    {key_ttl}
template:
  - id: default
    storage: "{folder}"
    acl: writer
    zonefile-sync: -1
    zonefile-load: whole
    journal-content: changes
    dnssec-signing: {signed}
    dnssec-policy: signing
zone:
"""
_PARENT = """remote:
  - id: parent
    address: {host}@{port}
submission:
  - id: parent
    parent: parent
    check-interval: 1
"""


@dataclass(slots=True)
class Knot(NameServer):
    """knotd."""

    nsec3: bool = False
    """Whether signed zones have NSEC3 records instead of NSEC records."""
    update_types: tuple[str, ...] = ()
    """The types that the key may update; all if there are none."""
    key_ttl: int = 0
    """The TTL of its DNSKEY records, if it is not that of the SOA."""
    parent: NameServer | None = None
    """The server at which it looks for its DS. A rollover goes on once the new DS is there."""

    @property
    def program(self) -> str:
        """The name of its program."""
        return "knotd"

    def configure(self) -> list[str]:
        """Write knot.conf; the folder of its database must exist."""
        (self.folder / "db").mkdir(exist_ok=True)
        actions = "transfer, update" if self.transfers else "update"
        text = _SETTINGS.format(
            folder=self.folder,
            host=HOST,
            port=self.port,
            key=self.key,
            actions=actions,
            update_types=f"update-type: [{', '.join(self.update_types)}]" if self.update_types else "",
            signed="on" if self.signed else "off",
            parent=_PARENT.format(host=HOST, port=self.parent.port) if self.parent else "",
            submission="ksk-submission: parent" if self.parent else "",
            key_ttl=f"dnskey-ttl: {self.key_ttl}" if self.key_ttl else "",
            nsec3="on" if self.nsec3 else "off",
        )
        text += "".join(f"  - domain: {zone}\n    file: {self.zone_file(zone).name}\n" for zone in self.zones)
        (self.folder / "knot.conf").write_text(text)
        return ["-c", f"{self.folder}/knot.conf"]

    def roll_key(self, zone: str) -> None:
        """Begin a rollover of the key-signing key."""
        command = [str(find_server("knotc")), "-s", f"{self.folder}/knot.sock", "-b", "zone-key-rollover", zone, "ksk"]
        subprocess.run(command, check=True, capture_output=True)  # noqa: S603 — a composed command, no shell

    def forget(self) -> None:
        """Remove its database."""
        shutil.rmtree(self.folder / "db")
