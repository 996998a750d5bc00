"""Opens the console in the user's browser."""

import os
import sys
import threading
import webbrowser
from pathlib import Path

from kubectl_dns.commands.ui.rendering import render


def is_available() -> bool:
    """Return False in a remote shell, where a text browser would take over the terminal."""
    return sys.platform == "darwin" or any(map(os.environ.get, ("BROWSER", "DISPLAY", "WAYLAND_DISPLAY")))


def show(address: str, private_folder: Path) -> None:
    """Open a file that leads to the address. Other users can list a browser's arguments, and would see the key."""
    file = private_folder / "console.html"
    file.touch(0o600)
    file.write_text(render("forward", address=address))
    threading.Thread(target=webbrowser.open, args=[file.as_uri()], daemon=True).start()  # it can wait for the browser
