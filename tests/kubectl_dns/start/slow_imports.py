"""The libraries that help and completion must not import."""

SLOW = {"argparse", "asyncio", "dns", "http", "kubernetes_asyncio", "orjson", "pydantic", "ssl", "subprocess", "yaml"}
"""Packages that take a command longer to import than to print its help."""
