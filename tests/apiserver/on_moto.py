"""Core and the Route 53 controller as processes, in front of moto's server."""

import os
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from e2e.stack.layout import DUMMY_CREDENTIALS
from e2e.stack.stack import endpoints


@contextmanager
def controllers_on_moto(kubeconfig: Path) -> Iterator[str]:
    """Run the server and both controllers, and yield the server's URL."""
    from moto.backends import get_backend  # noqa: PLC0415 — slow, and few tests need it
    from moto.server import ThreadedMotoServer  # noqa: PLC0415 — the same

    server = ThreadedMotoServer("127.0.0.1", port=0, verbose=False)
    server.start()
    url = f"http://127.0.0.1:{server.get_host_and_port()[1]}"
    options = ["--kubeconfig", str(kubeconfig), "--health-host", "127.0.0.1", "--health-port", "0", "--no-leader-elect"]
    environment = {name: value for name, value in os.environ.items() if not name.startswith("AWS_")}
    environment |= {"AWS_CONFIG_FILE": os.devnull, "AWS_SHARED_CREDENTIALS_FILE": os.devnull}
    environment |= {**DUMMY_CREDENTIALS, **endpoints(url)}
    with ExitStack() as running:
        running.callback(get_backend("route53").reset)  # All servers of one process share their zones.
        running.callback(server.stop)
        for module in ("core_controller", "route53_controller"):
            process = subprocess.Popen([sys.executable, "-m", module, *options], env=environment)  # noqa: S603 — ours
            running.callback(running.enter_context(process).kill)
        yield url
