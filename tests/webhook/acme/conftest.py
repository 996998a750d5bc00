"""The solver is tested beside the controller for Challenges."""

from tests.libdnsapi.acme.conftest import world

__all__ = ["world"]
