"""Unpacks tar archives that this project has built."""

import io
import tarfile
from pathlib import Path


def unpack(archive: bytes, folder: Path) -> None:
    """Write the files of an archive into a folder."""
    with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
        tar.extractall(folder, filter="data")
