"""Saves a snapshot of the control plane's etcd, and restores it as etcd's manual describes."""

import json
import shutil
import ssl
import subprocess
import urllib.request
from base64 import b64decode, b64encode
from pathlib import Path

from e2e.controlplane.plane import ControlPlane
from e2e.kube import Document
from e2e.polling import eventually
from e2e.toolchain import daemons
from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.gobuild import GoProgram
from e2e.toolchain.lookup import Program

ETCDUTL = GoProgram("etcdutl", Path(__file__).parent / "etcdutl", "go.etcd.io/etcd/etcdutl/v3")
_MEMBER = ("--name", "--data-dir", "--initial-cluster", "--initial-advertise-peer-urls")
_KEY = b64encode(b"/revision").decode()


class Etcd:
    """The etcd of a running control plane."""

    def __init__(self, plane: ControlPlane) -> None:
        """Read the command line with which etcd was started."""
        self._plane = plane
        program, *arguments = json.loads((plane.directory / "etcd.pid").read_text())["command"]
        self._flags = {name: value for name, _, value in (each.partition("=") for each in arguments)}
        self._tls = ssl.create_default_context(cafile=self._flags["--trusted-ca-file"])
        self._tls.load_cert_chain(self._flags["--cert-file"], self._flags["--key-file"])
        self._tool = find_restorer(Path(program), self._call("maintenance/status")[0]["version"])

    def revision(self) -> int:
        """Return the revision of the last write."""
        return int(self._call("kv/range", key=_KEY)[0]["header"]["revision"])

    def save(self, file: Path) -> None:
        """Write a snapshot, with the call that `etcdctl snapshot save` makes."""
        parts = self._call("maintenance/snapshot")
        file.write_bytes(b"".join(b64decode(part["result"].get("blob", "")) for part in parts))

    def stop_control_plane(self) -> None:
        """Kill all its programs. `ControlPlane.revive` starts them again."""
        for name in ("kube-controller-manager", "kube-apiserver", "etcd"):
            if running := daemons.running(name, self._plane.directory):
                daemons.kill(running)

    def restore(self, file: Path) -> None:
        """Replace the data of the stopped etcd by a snapshot, and start only etcd."""
        shutil.rmtree(self._flags["--data-dir"])
        member = [f"{name}={self._flags[name]}" for name in _MEMBER]
        command = [str(self._tool), "snapshot", "restore", str(file), *member]
        subprocess.run(command, check=True, capture_output=True)  # noqa: S603 — our own command
        directory = self._plane.directory
        daemons.start_again("etcd", directory, log=directory / "logs" / "etcd.log")
        eventually(self._answers, what="the restored etcd")

    def raise_revision(self, above: int) -> None:
        """Do what the options `--bump-revision` and `--mark-compacted` of a restore do. Older tools lack them."""
        for _ in range(above + 1 - self.revision()):
            self._call("kv/put", key=_KEY)
        self._call("kv/compaction", revision=self.revision())

    def _answers(self) -> bool:
        try:
            return self.revision() > 0
        except OSError:
            return False

    def _call(self, method: str, **request: str | int) -> list[Document]:
        """Call etcd's JSON gateway. Return the messages of the answer."""
        url = f"{self._flags['--advertise-client-urls']}/v3/{method}"
        opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=self._tls)
        )
        with opener.open(url, json.dumps(request).encode(), timeout=60) as answer:
            return [json.loads(line) for line in answer if line.strip()]


def find_restorer(etcd: Path, version: str) -> Path:
    """Return the program that restores snapshots for this etcd: `etcdctl` up to 3.5, then `etcdutl`."""
    name = "etcdctl" if version.startswith(("3.4.", "3.5.")) else "etcdutl"
    # conda-forge's package and etcd's own archives have the tool of the same version.
    if etcd.with_name(name).is_file():
        return etcd.with_name(name)
    if name == "etcdctl":
        return Program(name, CondaPackage(name, "etcd", ">=3.4,<3.6"), "ETCDCTL").find()
    return Program(name, ETCDUTL, "ETCDUTL").find()
