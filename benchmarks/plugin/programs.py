"""Installs the plugin of a commit, and times one call of it or of kubectl."""

import os
import shlex
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path

from benchmarks.plugin import stopwatch
from benchmarks.rig import usage_of
from e2e.browser import console
from libdnsapi.api.meta import JsonObject

ENTRY_POINTS = {"kubectl-dns": "run", "kubectl_complete-dns": "complete"}
SCRIPT = """\
#!{python}
import sys
sys.path.insert(0, {source!r})
from dnsapi.__main__ import {function}
sys.exit({function}())
"""
IMPORT_ALL = """\
import importlib, pkgutil
for package in map(importlib.import_module, ("dnsapi", "kubectl_dns", "libdnsapi.api", "libdnsapi.dns", "dns.rdtypes")):
    for module in pkgutil.walk_packages(package.__path__, package.__name__ + "."):
        importlib.import_module(module.name)
import libdnsapi.runtime.imports
"""
"""Makes Python compile the plugin, and those modules of its libraries that it uses."""


class CommandFailedError(Exception):
    """A command did not do what the benchmark means to time."""


def install(source: Path, folder: Path) -> Path:
    """Write the plugin's programs into a new folder, and return it. They run compiled code, as after an install."""
    compiling = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
    subprocess.run([sys.executable, "-c", IMPORT_ALL], cwd=source, env=compiling, check=True)  # noqa: S603 — this very Python
    folder.mkdir(parents=True)
    for name, function in ENTRY_POINTS.items():
        (folder / name).write_text(SCRIPT.format(python=sys.executable, source=str(source), function=function))
        (folder / name).chmod(0o755)
    return folder


@dataclass(frozen=True, slots=True)
class Shell:
    """A user's shell, with a folder of `install` on its PATH. It runs in the folder of the kubeconfig."""

    kubeconfig: Path
    programs: Path

    def time_kubectl(self, line: str) -> JsonObject:
        """Return the figures of `kubectl LINE`. The peak is that of its largest process. Raises CommandFailedError."""
        if line.startswith("dns ui "):
            return self._time_first_page(line)
        environment = os.environ | {
            "PATH": f"{self.programs}{os.pathsep}{os.environ['PATH']}",
            "KUBECONFIG": str(self.kubeconfig),
            "KUBECACHEDIR": str(self.kubeconfig.with_name("cache")),
        }
        done = subprocess.run(  # noqa: S603 — our own program
            [sys.executable, "-S", stopwatch.__file__, "kubectl", *shlex.split(line)],
            cwd=self.kubeconfig.parent,
            env=environment,
            stdin=subprocess.DEVNULL,
            capture_output=True,
            text=True,
            check=True,
        )
        status, seconds, cpu_seconds, peak_kib = map(float, done.stdout.split())
        if status:
            raise CommandFailedError(f"kubectl {line} ended with {status:.0f}: {done.stderr[-300:]}")
        return {"ms": round(1000 * seconds), "cpu_ms": round(1000 * cpu_seconds), "peak_mib": round(peak_kib / 1024)}

    def _time_first_page(self, line: str) -> JsonObject:
        """Return the figures from the console's start until its first page is read, without those of kubectl."""
        options = shlex.split(line)[2:]
        began = time.monotonic()
        with console.running(self.kubeconfig, *options, program=self.programs / "kubectl-dns") as running:
            console.Client(running.address).read("")
            seconds = time.monotonic() - began
            used = usage_of(running.process.pid)
        return {"ms": round(1000 * seconds), "cpu_ms": round(1000 * used.cpu_seconds), "peak_mib": round(used.peak_mib)}
