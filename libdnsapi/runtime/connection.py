"""The address of the API server and the credentials for it.

kubernetes_asyncio reads kubeconfig files and the in-cluster environment, and keeps tokens fresh.
"""

import asyncio
import os
import ssl
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path

from libdnsapi.runtime import kubeconfig as library
from libdnsapi.runtime.errors import DnsapiError
from libdnsapi.runtime.kubeconfig import Configuration, UnreadableFileError, choose
from libdnsapi.runtime.proxies import proxy_for
from libdnsapi.runtime.transport import Endpoint
from libdnsapi.runtime.trust import verify_as_go

_HARMLESS = {"Invalid kube-config file. ": "", "File does not exists: ": "there is no file "}
"""Known beginnings of the library's errors, with our text for each. These errors quote only a key, context or file.

Others may quote a plugin's output and are not shown.
"""


class ConnectionSettingsError(DnsapiError):
    """There is no usable kubeconfig, and the process does not run in a cluster."""


@dataclass(frozen=True, slots=True)
class _Source:
    kubeconfig: str
    context: str


class Connection:
    """The address of an API server, with credentials that are renewed when they expire."""

    def __init__(self, configuration: Configuration, source: _Source | None) -> None:
        """Store a loaded configuration, and the file that it came from, so that it can be read again."""
        self._configuration = configuration
        self._source = source
        self._reading = asyncio.Lock()
        url = configuration.host.rstrip("/")
        self._where = f"kubeconfig {source.kubeconfig}" if source is not None else "the service account"
        self._files = _certificate_files(configuration)
        self._endpoint = Endpoint(
            url=url,
            tls=_tls(configuration, url, self._where),
            server_name=configuration.tls_server_name,
            proxy=configuration.proxy or proxy_for(url),
        )

    @property
    def endpoint(self) -> Endpoint:
        """The address of the API server, with the certificates that the files have now."""
        if (files := _certificate_files(self._configuration)) != self._files:
            self._files = files
            # A certificate and its key are not replaced at once. The old pair serves until the new one is whole.
            with suppress(ConnectionSettingsError):
                self._endpoint = replace(self._endpoint, tls=_tls(self._configuration, self._endpoint.url, self._where))
        return self._endpoint

    async def authorization(self) -> str:
        """Return the Authorization header. Empty if a client certificate is enough."""
        settings = await self._configuration.auth_settings()
        return str(settings.get("BearerToken", {}).get("value") or "").strip()

    async def renew(self) -> None:
        """Read the kubeconfig again and run its exec plugins, because its credentials or authority failed."""
        if self._source is None:
            return
        async with self._reading:
            self._configuration = await _from_file(self._source)


async def connect(kubeconfig: str = "", context: str = "") -> Connection:
    """Load a kubeconfig file. With an empty path, load the in-cluster configuration.

    Raises ConnectionSettingsError. Its message names the file but never shows its content.
    """
    if kubeconfig:
        source = _Source(kubeconfig, context)
        return Connection(await _from_file(source), source)
    loader = library.load()
    configuration = loader.configuration()
    try:
        loader.load_incluster_config(client_configuration=configuration)
    except loader.error, OSError:
        raise ConnectionSettingsError(
            "no kubeconfig given, and no service account of a cluster found: set --kubeconfig or KUBECONFIG"
        ) from None
    return Connection(configuration, None)


async def _from_file(source: _Source) -> Configuration:
    if not _exists(source.kubeconfig):
        raise ConnectionSettingsError(f"kubeconfig {source.kubeconfig} does not exist")
    loader = library.load()
    configuration = loader.configuration()
    try:
        chosen = choose(source.kubeconfig, source.context)
        await loader.load_kube_config(
            config_file=chosen.files,
            context=chosen.context or None,
            client_configuration=configuration,
            persist_config=False,
        )
    except Exception as error:  # plugins and parsers raise any kind of error, and their texts quote what they read
        raise ConnectionSettingsError(f"kubeconfig {source.kubeconfig} cannot be used: {_why(error)}") from None
    return configuration


def _exists(kubeconfig: str) -> bool:
    """Return True if one of the files exists. The list is separated by colons, as in KUBECONFIG."""
    return any(Path(file).expanduser().is_file() for file in kubeconfig.split(os.pathsep) if file)


def _why(error: Exception) -> str:
    """Return what is wrong with a kubeconfig. The library's own text is used only if it quotes no secret."""
    text = str(error)
    if isinstance(error, UnreadableFileError):
        return text
    texts = (ours + text.removeprefix(theirs) for theirs, ours in _HARMLESS.items() if text.startswith(theirs))
    return next(texts, type(error).__name__)


def _certificate_files(configuration: Configuration) -> list[tuple[int, ...]]:
    """Return a value that changes whenever the authority, the client certificate or its key is replaced."""
    found: list[tuple[int, ...]] = []
    for file in filter(None, (configuration.ssl_ca_cert, configuration.cert_file, configuration.key_file)):
        with suppress(OSError):
            status = Path(file).stat()
            found.append((status.st_ino, status.st_size, status.st_mtime_ns))
    return found


def _tls(configuration: Configuration, url: str, where: str) -> ssl.SSLContext | None:
    if not url.startswith("https"):
        return None
    try:
        context = verify_as_go(ssl.create_default_context(cafile=configuration.ssl_ca_cert))
    except OSError as error:
        raise _unusable("certificate authority", where, error) from None
    try:
        if configuration.cert_file:
            context.load_cert_chain(configuration.cert_file, keyfile=configuration.key_file)
    except OSError as error:
        raise _unusable("client certificate with its key", where, error) from None
    if not configuration.verify_ssl:
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
    return context


def _unusable(part: str, where: str, error: OSError) -> ConnectionSettingsError:
    """Return which certificate cannot be read. OpenSSL gives the reason as one word, such as KEY_VALUES_MISMATCH."""
    why = error.reason if isinstance(error, ssl.SSLError) else error.strerror
    return ConnectionSettingsError(f"the {part} of {where} cannot be used: {why or type(error).__name__}")
