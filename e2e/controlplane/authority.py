"""Certificates and keys for the local stack, as files: its servers take nothing else."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

import trustme
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat, PublicFormat

LOCAL_HOSTS = ("127.0.0.1", "localhost")
_NO_HOST = ("client.invalid",)
"""trustme always writes a critical list of hosts, and Go refuses a certificate whose list is empty."""
_NO_GROUP = "dnsapi:no-rights"
"""Kubernetes reads the organization as the user's group, and trustme always writes exactly one."""


@dataclass(frozen=True)
class KeyPair:
    """Paths of a PEM certificate and of its PEM private key."""

    certificate: Path
    key: Path


class Authority:
    """Signs certificates; its own certificate and key lie in `directory` as ca.crt and ca.key."""

    def __init__(self, directory: Path, name: str) -> None:
        """Create a new authority and write it down, replacing what was there."""
        directory.mkdir(parents=True, exist_ok=True, mode=0o700)
        self._directory = directory
        self._ca = trustme.CA(organization_name=name)
        self.pair = self._write("ca", self._ca.cert_pem, self._ca.private_key_pem)

    @property
    def bundle(self) -> bytes:
        """The PEM certificate that clients trust."""
        return self._ca.cert_pem.bytes()

    def issue(
        self, file_name: str, common_name: str, *, group: str | None = None, hosts: Sequence[str] = _NO_HOST
    ) -> KeyPair:
        """Write `<file_name>.crt` and `.key`, good for a client, and for a server on `hosts` (names or addresses)."""
        leaf = self._ca.issue_cert(*hosts, common_name=common_name, organization_name=group or _NO_GROUP)
        return self._write(file_name, leaf.cert_chain_pems[0], leaf.private_key_pem)

    def _write(self, file_name: str, certificate: trustme.Blob, key: trustme.Blob) -> KeyPair:
        pair = KeyPair(self._directory / f"{file_name}.crt", self._directory / f"{file_name}.key")
        pair.certificate.write_bytes(certificate.bytes())
        _write_private(pair.key, key.bytes())
        return pair


def write_signing_key(directory: Path) -> None:
    """Write a new key pair that signs service account tokens, as service-accounts.key and .pub."""
    key = ec.generate_private_key(ec.SECP256R1())
    private = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    public = key.public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo)
    _write_private(directory / "service-accounts.key", private)
    (directory / "service-accounts.pub").write_bytes(public)


def _write_private(path: Path, key: bytes) -> None:
    path.touch(mode=0o600)
    path.write_bytes(key)
