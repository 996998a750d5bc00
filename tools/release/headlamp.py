"""Packs the built plugin for Headlamp."""

import io
import json
import tarfile
from pathlib import Path

from libdnsapi import __version__
from tools.generated import ROOT

PLUGIN = ROOT / "headlamp"


def pack(output: Path) -> Path | None:
    """Write an archive for Headlamp's folder of plugins, if the plugin is built."""
    script = PLUGIN / "dist" / "main.js"
    if not script.is_file():
        return None
    package = json.loads((PLUGIN / "package.json").read_text()) | {"version": __version__}
    files = {"main.js": script.read_bytes(), "package.json": json.dumps(package, indent=2).encode()}
    path = output / "dnsapi-headlamp.tar.gz"
    with tarfile.open(path, "w:gz") as archive:
        for name, content in files.items():
            entry = tarfile.TarInfo(f"{package['name']}/{name}")
            entry.size, entry.mtime = len(content), int(script.stat().st_mtime)
            archive.addfile(entry, io.BytesIO(content))
    return path
