"""The released names get the same check of each plan as the engine's own tests."""

from tests.libdnsapi.engine._zone.conftest import plans_are_those_made_from_all_names

__all__ = ["plans_are_those_made_from_all_names"]
