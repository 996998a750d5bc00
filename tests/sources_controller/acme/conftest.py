"""The controller for Challenges is tested beside the solver."""

from tests.libdnsapi._acme.conftest import world

__all__ = ["world"]
