"""Certificate authorities that kubectl accepts, although they are not as RFC 5280 wants them.

They are built by hand, because trustme cannot leave out the key identifiers or the key usage.
"""

import ssl
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec

ODDITIES = ("no key identifiers", "no key usage", "not a root")
"""As in early EKS clusters, in older MicroK8s, and below a company's own root."""
_PEM = serialization.Encoding.PEM
_SIGNS = x509.KeyUsage(True, False, False, False, False, True, False, False, False)


@dataclass(frozen=True)
class Issued:
    """The file of an authority, and the TLS context of a server with a certificate from it."""

    authority: Path
    server: ssl.SSLContext


def issued(folder: Path, oddity: str = "", *, host: str = "127.0.0.1", days: int = 9) -> Issued:
    """Write a new authority into a folder. The server's certificate ends after `days`."""
    root, own, leaf = (ec.generate_private_key(ec.SECP256R1()) for _ in range(3))
    issuer, signer = ("root", root) if oddity == "not a root" else ("kubernetes", own)
    authority = _draft(issuer, "kubernetes", own, 9).add_extension(x509.BasicConstraints(True, None), True)
    name = x509.IPAddress(ip_address(host)) if host[0].isdigit() else x509.DNSName(host)
    server = _draft("kubernetes", "server", leaf, days).add_extension(x509.SubjectAlternativeName([name]), False)
    if oddity != "no key usage":
        authority = authority.add_extension(_SIGNS, True)
    if oddity != "no key identifiers":
        authority = authority.add_extension(x509.SubjectKeyIdentifier.from_public_key(own.public_key()), False)
        server = server.add_extension(x509.AuthorityKeyIdentifier.from_issuer_public_key(own.public_key()), False)
    key = leaf.private_bytes(_PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    (folder / "authority.pem").write_bytes(authority.sign(signer, hashes.SHA256()).public_bytes(_PEM))
    (folder / "server.pem").write_bytes(server.sign(own, hashes.SHA256()).public_bytes(_PEM) + key)
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(folder / "server.pem")
    return Issued(folder / "authority.pem", context)


def _draft(issuer: str, subject: str, key: ec.EllipticCurvePrivateKey, days: int) -> x509.CertificateBuilder:
    names = (x509.Name.from_rfc4514_string(f"CN={one}") for one in (issuer, subject))
    now = datetime.now(UTC)
    return x509.CertificateBuilder(
        *names, key.public_key(), x509.random_serial_number(), now - timedelta(days=9), now + timedelta(days=days)
    )
