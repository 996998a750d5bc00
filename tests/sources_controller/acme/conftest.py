"""The controller for Challenges is tested beside the solver."""

from tests.libdnsapi.acme.conftest import world

__all__ = ["world"]
