"""The controller for Challenges is tested beside the solver."""

from tests.libdnsapi.acme.conftest import clock, world

__all__ = ["clock", "world"]
