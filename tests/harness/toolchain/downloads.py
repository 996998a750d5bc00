"""Programs, and a conda channel in a folder, that stand in for downloads."""

import hashlib
import io
import json
import tarfile
from collections.abc import Sequence
from pathlib import Path


def program(path: Path) -> Path:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.touch(mode=0o755)
    return path


def publish(channel: Path, package: str, version: str, programs: Sequence[str]) -> Path:
    """Add a package to the channel, and return its archive. Each program's content is its name and the version."""
    record = {"name": package, "version": version, "build": "0", "build_number": 0, "subdir": "noarch"}
    files = {f"bin/{name}": f"{name} {version}" for name in programs}
    files["info/files"] = "\n".join(files)
    files["info/index.json"] = json.dumps(record)

    archive = channel / "noarch" / f"{package}-{version}-0.tar.bz2"
    archive.parent.mkdir(parents=True, exist_ok=True)
    with tarfile.open(archive, "w:bz2") as tar:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            entry.mode = 0o755
            tar.addfile(entry, io.BytesIO(content.encode()))

    index_file = archive.with_name("repodata.json")
    index = json.loads(index_file.read_text()) if index_file.exists() else {"packages": {}}
    index["packages"][archive.name] = record | {"sha256": hashlib.sha256(archive.read_bytes()).hexdigest()}
    index_file.write_text(json.dumps(index))
    return archive
