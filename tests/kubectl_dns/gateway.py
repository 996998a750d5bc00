"""An HTTPS server on loopback that has no objects and remembers its requests, and kubeconfigs for it."""

import json
import ssl
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import trustme

EMPTY = b'{"apiVersion": "v1", "kind": "List", "metadata": {"resourceVersion": "1"}, "items": []}'


class Gateway(ThreadingHTTPServer):
    """kubectl sends credentials only over TLS. Paths with `moved` are redirected."""

    def __init__(self, folder: Path) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        authority, context = trustme.CA(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        authority.issue_cert("127.0.0.1").configure_cert(context)
        self.authority = folder / "ca.pem"
        authority.cert_pem.write_to_path(self.authority)
        self.socket = context.wrap_socket(self.socket, server_side=True)
        self.host = f"127.0.0.1:{self.server_port}"
        self.seen: list[tuple[str, str]] = []
        """The URL without scheme and query, and the Authorization header."""

    def kubeconfig(self, folder: Path, path: str = "", user: object = None, **cluster: object) -> Path:
        server = {"server": f"https://{self.host}{path}", "certificate-authority": str(self.authority), **cluster}
        content = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "c", "cluster": server}],
            "users": [{"name": "u", "user": user or {"token": "mine"}}],
            "contexts": [{"name": "x", "context": {"cluster": "c", "user": "u", "namespace": "team"}}],
            "current-context": "x",
        }
        (folder / "kubeconfig").write_text(json.dumps(content))
        return folder / "kubeconfig"


class _Handler(BaseHTTPRequestHandler):
    server: Gateway

    def do_GET(self) -> None:
        if self.path.partition("?")[0].endswith("/version"):  # some builds of kubectl ask before every command
            self.send_error(404)
            return
        self.server.seen.append((self.headers["Host"] + self.path.partition("?")[0], self.headers["Authorization"]))
        self.send_response(302 if "moved" in self.path else 200)
        self.send_header("Location", f"https://{self.server.host}/elsewhere")
        self.send_header("Content-Length", str(len(EMPTY)))
        self.end_headers()
        self.wfile.write(EMPTY)

    def log_message(self, *_: object) -> None:
        """Stay silent."""
