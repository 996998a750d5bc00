"""What holds for all tests: they reach only this machine, and examples that hypothesis makes up are always the same.

`pytest --hypothesis-profile=search` looks for new ones instead, as many as ten times more.
"""

import gc
import os
import random

import pytest
from hypothesis import HealthCheck, settings

from e2e.guard.fixtures import guard, only_loopback, only_loopback_at_the_end, plain_children
from kubectl_dns.terminal import manual

__all__ = ["only_loopback", "only_loopback_at_the_end", "plain_children"]

# Pytest explains a failed assert only in test files, and in the modules that are named here.
pytest.register_assert_rewrite(
    "tests.charts.rights",
    "tests.dialects.active_passive_receipts",
    "tests.examples.provider",
    "tests.golden.provider_checks",
    "tests.golden.related_checks",
    "tests.harness.probes",
    "tests.kubectl_dns.commands.activate.clusters",
    "tests.kubectl_dns.commands.init.options",
    "tests.kubectl_dns.commands.plan.quotas",
    "tests.kubectl_dns.namespace_views",
    "tests.libdnsapi.sources.pipelines.deployments",
    "tests.libdnsapi.sources.pipelines.filters",
    "tests.libdnsapi.engine.budget.callers",
    "tests.libdnsapi.testing.setups",
    "tests.route53_controller.aws.wire.record_sets",
    "tests.simulation.seeds",
    "tests.simulation.stories.commands",
    "tests.simulation.stories.protection.zones",
    "tests.simulation.stories.providers.changes",
    "tests.simulation.stories.sources.hosts",
    "tests.webhook.acme.requests",
    "tests.webhook.lookup.clusters",
    "tests.webhook.validators.requests",
)

guard()
# Transcripts and expected messages hold for each copy of the project. test_manual.py has the messages with an address.
manual.ADDRESS = ""
gc.set_threshold(50_000)  # with the default, a tenth of the time goes into looking for garbage

_PATIENT = settings(deadline=None, suppress_health_check=[HealthCheck.too_slow], print_blob=True)
"""Nothing here measures time: a machine may be slow, or do other things meanwhile."""

settings.register_profile("same", _PATIENT, derandomize=True, database=None)
settings.register_profile("search", _PATIENT, max_examples=1000)
settings.load_profile("same")


def pytest_collection_finish() -> None:
    gc.freeze()  # modules and tests live until the end
    for name in ("PYTHONMALLOC", "MIMALLOC_ALLOW_LARGE_OS_PAGES"):
        os.environ.pop(name, None)  # programs that tests start keep their own allocator


def pytest_runtest_setup() -> None:
    random.seed(0)  # the jitter of retries is the same in each run
