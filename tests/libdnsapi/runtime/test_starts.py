"""What a service does before it is ready: imports, and nothing that it does not need."""

import json
import subprocess
import sys
from asyncio.sslproto import SSLProtocol
from functools import cache
from typing import Any

import pytest

from libdnsapi.runtime.settings import RuntimeSettings
from libdnsapi.sources.kinds.table import KINDS
from sources_controller.settings import KNOWN_SOURCES

_REPORT = """
import gc, json, runpy, sys
sys.argv = ["service", "--help"]
try:
    runpy.run_module({!r}, run_name="__main__")
except SystemExit as end:
    {}
    report = dict(status=end.code or 0, collects=gc.isenabled(), frozen=gc.get_freeze_count(), modules=[*sys.modules])
    from libdnsapi.api.meta import WireModel
    report["models"] = [WireModel.model_config[name] for name in ("use_attribute_docstrings", "defer_build")]
    print()
    print(json.dumps(report))
"""
STARTS = {
    "core": ("core_controller", "import core_controller.assembly"),
    "sources": ("core_controller", "import sources_controller.assembly"),
    "route53": ("route53_controller", "pass"),
    "webhook": ("webhook", "import webhook.main; webhook.main.loaded_engine()"),
}
"""Each program, and what it loads after it has read its options."""
NEVER_USED = {"chardet", "core_controller.release", "httpx", "kubernetes_asyncio.client.models", "rich"}
CEL = {"celpy", "lark", "pendulum", "re2"}
UNUSED = {
    "core": {"cryptography", "libdnsapi.engine", "libdnsapi.sources.kinds"},
    "sources": {"core_controller.zoneunit", "cryptography", "jsonschema_rs", "libdnsapi.engine", *CEL},
    "route53": {"anyio", "cryptography"},
    "webhook": {"libdnsapi.engine"},
}


@cache
def started(service: str) -> dict[str, Any]:
    code = _REPORT.format(*STARTS[service])
    answer = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)  # noqa: S603 — our own
    *help_lines, report = answer.stdout.splitlines()
    return json.loads(report) | {"help": " ".join(" ".join(help_lines).split())}


@pytest.mark.slow
@pytest.mark.parametrize("service", STARTS)
def test_what_is_imported_is_not_searched_for_garbage_and_all_else_is(service: str) -> None:
    report = started(service)

    assert report["status"] == 0
    assert report["collects"]
    assert report["frozen"] > 10000


@pytest.mark.parametrize("service", STARTS)
def test_large_modules_that_a_service_does_not_use_are_not_loaded(service: str) -> None:
    assert not (NEVER_USED | UNUSED[service]).intersection(started(service)["modules"])


@pytest.mark.parametrize("service", STARTS)
def test_models_are_built_at_once_and_without_descriptions_but_options_keep_their_help(service: str) -> None:
    report = started(service)

    assert report["models"] == [False, False]
    assert RuntimeSettings.model_fields["log_level"].description in report["help"]


@pytest.mark.slow
@pytest.mark.parametrize("program", ["azure_controller", "google_controller"])
def test_requests_does_not_load_chardet_but_a_key_file_still_can(program: str) -> None:
    code = f"import sys, {program}.__main__; print(*sys.modules); import chardet"
    answer = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)  # noqa: S603 — our own

    assert {"chardet", "requests"}.intersection(answer.stdout.split()) == {"requests"}


def test_no_admission_waits_for_re2_to_load() -> None:
    assert "re2" in started("webhook")["modules"]


def test_the_settings_know_every_kind_of_source() -> None:
    assert tuple(KINDS) == KNOWN_SOURCES


def test_asyncio_still_has_the_buffer_size_that_the_start_lowers() -> None:
    assert "max_size" in SSLProtocol.__init__.__code__.co_names
