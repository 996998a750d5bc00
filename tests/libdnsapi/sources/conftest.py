"""Many rules of the sources are tested through the whole controller."""

from tests.sources_controller.conftest import world

__all__ = ["world"]
