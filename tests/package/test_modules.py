"""Every module of the product can be imported."""

import subprocess
import sys

from tests.package.project import PROJECT

IMPORT_ALL = """
import importlib, pkgutil, sys
for package in map(importlib.import_module, sys.argv[1:]):
    for found in pkgutil.walk_packages(package.__path__, f"{package.__name__}."):
        print(importlib.import_module(found.name).__name__)
"""


def test_every_module_can_be_imported() -> None:
    packages = PROJECT["tool"]["importlinter"]["root_packages"]

    imported = subprocess.check_output([sys.executable, "-c", IMPORT_ALL, *packages], text=True)  # noqa: S603 — our own program

    assert {name.partition(".")[0] for name in imported.split()} == set(packages)
