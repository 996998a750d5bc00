"""The cluster's programs: started in order, ended in reverse, by pid and start time; containers end last."""

import shutil
import subprocess
import sys
import time
from collections.abc import Callable

from e2e.cluster import backends, commands, credentials, files, isolation
from e2e.cluster.layout import NODE, REGISTRY, Layout
from e2e.cluster.programs import ClusterError, Programs, version_of
from e2e.polling import eventually
from e2e.stack.layout import ROOT
from e2e.toolchain import daemons

READY_SECONDS = 120.0
_CONTROL_PLANE = ("etcd", "kube-apiserver")
_NODE = ("containerd", "kube-controller-manager", "kube-scheduler", "kubelet", "dns", "kube-proxy", "firewall")
_ENDS = ("kubelet", "dns", "kube-proxy", "kube-scheduler", "kube-controller-manager", "firewall", *backends.NAMES)

Say = Callable[[str], None]


def up(layout: Layout, programs: Programs, say: Say) -> None:
    """Start what does not run, and wait until the node is Ready. Raises ClusterError, DeadlineError, ProgramError."""
    began = time.monotonic()
    isolation.check_machine(layout)
    if not (isolation.exists(layout) and daemons.running("kube-apiserver", layout.pids)):
        _prepare(layout)
    for name, command in commands.control_plane(programs, layout).items():
        _start(layout, name, command)
    eventually(lambda: api_is_ready(layout), within=READY_SECONDS, what="the API server")
    version = version_of(programs.paths["kube-apiserver"])
    say(f"{time.monotonic() - began:5.1f} s  Kubernetes {version} on {credentials.SERVER}")
    for name, command in (commands.node(programs, layout) | backends.prepare(layout)).items():
        _start(layout, name, command)
    eventually(lambda: node_is_ready(layout), within=READY_SECONDS, what="the node Ready")
    say(f"{time.monotonic() - began:5.1f} s  node {NODE} Ready")


def down(layout: Layout) -> list[str]:
    """End containers and programs, and remove the namespaces; return the names of what ran."""
    ended = [name for name in _ENDS if daemons.stop_recorded(name, layout.pids)]
    rest = ("containerd", *reversed(_CONTROL_PLANE))
    ended += [name for name in rest if daemons.stop_recorded(name, layout.pids)]
    isolation.remove(layout)
    return ended


def status(layout: Layout) -> dict[str, bool]:
    """Return which programs run."""
    names = (*_CONTROL_PLANE, *_NODE, *backends.NAMES)
    return {name: daemons.running(name, layout.pids) is not None for name in names}


def api_is_ready(layout: Layout) -> bool:
    """Whether the API server is ready, asked from inside its namespace."""
    return _inside_python(layout, "ready") == "True"


def node_is_ready(layout: Layout) -> bool:
    """Whether the node is Ready."""
    return _inside_python(layout, "node") == "True"


def ctr(layout: Layout, *arguments: str) -> str:
    """Run containerd's own client and return its output. Raises ClusterError."""
    command = ["ctr", "--address", str(layout.socket), "--namespace", "k8s.io", *arguments]
    answer = subprocess.run(isolation.inside(layout, command), capture_output=True, text=True, check=False)  # noqa: S603 — composed here
    if answer.returncode != 0:
        raise ClusterError(f"ctr {' '.join(arguments)}: {answer.stderr.strip()}")
    return answer.stdout


def _prepare(layout: Layout) -> None:
    down(layout)
    shutil.rmtree(layout.directory, ignore_errors=True)
    isolation.create(layout)
    for folder in ("cni", f"registries/{REGISTRY}"):
        layout.config(folder).mkdir(parents=True)
    credentials.write(layout)
    texts = {
        "containerd.toml": files.containerd(layout),
        "cni/10-pods.conflist": files.cni(layout),
        f"registries/{REGISTRY}/hosts.toml": files.registry_hosts(layout),
        "kubelet.json": files.kubelet(layout),
        "kube-proxy.json": files.kube_proxy(layout),
        "Corefile": files.corefile(layout),
        "resolv.conf": files.resolv_conf(),
    }
    for name, text in texts.items():
        layout.config(name).write_text(text)


def _start(layout: Layout, name: str, command: list[str]) -> None:
    if not daemons.running(name, layout.pids):
        daemons.start(name, isolation.inside(layout, command), layout.pids, log=layout.log(name), cwd=ROOT)


def _inside_python(layout: Layout, question: str) -> str:
    command = [sys.executable, "-m", "e2e.cluster.ask", str(layout.kubeconfig("admin")), question]
    answer = subprocess.run(  # noqa: S603 — composed here
        isolation.inside(layout, command), capture_output=True, text=True, check=False, cwd=ROOT
    )
    return answer.stdout.strip()
