"""The emulated providers' controllers take over what releases stored. `tests/dns_servers` does the same at BIND."""

from tests.golden.provider_checks import *  # noqa: F403 — the tests and their fixtures
