"""A certificate with its key, and the function that puts it into a TLS context."""

import hashlib
import ssl
import tempfile
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import Protocol

from cryptography import x509
from cryptography.exceptions import UnsupportedAlgorithm
from cryptography.hazmat.primitives.serialization import load_pem_private_key

from libdnsapi.runtime.errors import DnsapiError


class CertificateError(DnsapiError):
    """A certificate or key is missing or broken, or the two do not fit. The text never shows their content."""


@dataclass(frozen=True, slots=True)
class Pair:
    """A certificate chain that begins with the server's certificate, and its private key, both in PEM."""

    certificate: bytes
    key: bytes = field(repr=False)

    @property
    def digest(self) -> str:
        """Identifies this pair."""
        return hashlib.sha256(self.certificate + b"\0" + self.key).hexdigest()

    @property
    def begins(self) -> datetime:
        """When the server's certificate becomes valid. Raises CertificateError if there is none."""
        return leaf(self.certificate).not_valid_before_utc

    @property
    def expires(self) -> datetime:
        """When the server's certificate expires. Raises CertificateError if there is none."""
        return leaf(self.certificate).not_valid_after_utc


class PairSource(Protocol):
    """The source of the certificate."""

    async def read(self) -> Pair:
        """Return the certificate to use now. Raises DnsapiError if there is none."""
        ...


def leaf(certificate: bytes) -> x509.Certificate:
    """Return the first certificate of a PEM chain. Raises CertificateError."""
    try:
        return x509.load_pem_x509_certificate(certificate)
    except ValueError, x509.InvalidVersion:
        raise CertificateError("the certificate is not valid PEM") from None


def key_fits(certificate: bytes, key: bytes) -> bool:
    """Return True if a private key fits the first certificate of a chain. Raises CertificateError if there is none."""
    try:
        return load_pem_private_key(key, password=None).public_key() == leaf(certificate).public_key()
    except ValueError, TypeError, UnsupportedAlgorithm:
        return False


def server_context(client_authorities: str | None = None) -> ssl.SSLContext:
    """Return a TLS context for a server, with TLS 1.2 or newer, without a certificate.

    With `client_authorities` (PEM), clients need a certificate from one of them. An empty text admits nobody.
    """
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.minimum_version = ssl.TLSVersion.TLSv1_2
    context.set_alpn_protocols(["http/1.1"])
    if client_authorities is not None:
        _verify_clients(context, client_authorities)
    return context


def _verify_clients(context: ssl.SSLContext, authorities: str) -> None:
    context.verify_mode = ssl.CERT_REQUIRED
    context.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN  # As in Kubernetes, an authority need not be a root.
    context.options |= ssl.OP_NO_TICKET  # A resumed session would not be verified again.
    context.num_tickets = 0
    try:
        if authorities:
            context.load_verify_locations(cadata=authorities.encode("ascii", "ignore").decode())
    except ssl.SSLError, ValueError:
        raise CertificateError("the client authorities are not valid PEM") from None


def install(context: ssl.SSLContext, pair: Pair, client_authorities: str | None = None) -> None:
    """Use a new certificate in a TLS context, also while the server runs. Open connections continue.

    Each certificate gets a context of its own, and new handshakes are moved to it. A single context stores one
    certificate for each type of key, and could continue to use an old one of another type. If the certificate is wrong,
    CertificateError is raised before anything changes.
    """
    fresh = server_context(client_authorities)
    try:
        _load(fresh, pair)
    except ssl.SSLError:
        raise CertificateError("certificate and key cannot be used together") from None
    except OSError as error:
        raise CertificateError(f"the certificate cannot be put into a temporary file: {error.strerror}") from None

    def hand_over(connection: ssl.SSLObject, _name: str | None, _context: ssl.SSLContext) -> None:
        connection.context = fresh

    context.sni_callback = hand_over  # also called if the client names no server


def _load(context: ssl.SSLContext, pair: Pair) -> None:
    """Load a certificate through temporary files, because OpenSSL accepts only paths."""
    with tempfile.TemporaryDirectory(prefix="dnsapi-tls-") as folder:
        certificate, key = Path(folder, "tls.crt"), Path(folder, "tls.key")
        certificate.write_bytes(pair.certificate)
        key.touch(mode=0o600)
        key.write_bytes(pair.key)
        context.load_cert_chain(certificate, key)
