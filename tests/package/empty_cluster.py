"""An API server on loopback whose lists are all empty."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread


@contextmanager
def empty_cluster(folder: Path) -> Iterator[Path]:
    """Yield its kubeconfig."""
    with ThreadingHTTPServer(("127.0.0.1", 0), _Answers) as server:
        config = {
            "clusters": [{"name": "empty", "cluster": {"server": f"http://127.0.0.1:{server.server_port}"}}],
            "contexts": [{"name": "empty", "context": {"cluster": "empty"}}],
            "current-context": "empty",
        }
        (folder / "kubeconfig").write_text(json.dumps(config))
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield folder / "kubeconfig"
        finally:
            server.shutdown()


class _Answers(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"metadata": {}, "items": []}')

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_error(403)
