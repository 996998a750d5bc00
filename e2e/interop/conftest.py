"""The fixtures of the end-to-end suite."""

from e2e.suite.conftest import cluster, domain, stack, team

__all__ = ["cluster", "domain", "stack", "team"]
