"""Programs build their models without descriptions, and the plugin on first use. A plain import builds them whole."""

import json
import subprocess
import sys
from functools import cache
from typing import Any

import pytest

pytestmark = pytest.mark.slow

_START = """
import contextlib, io, runpy, sys
sys.argv = {arguments!r}
with contextlib.suppress(SystemExit), contextlib.redirect_stdout(io.StringIO()):
    runpy.run_module(sys.argv[0], run_name="__main__")
"""
_REPORT = """
import json, sys
from concurrent.futures import ThreadPoolExecutor
from threading import Barrier
from libdnsapi.api.dns.zoneunit import ZoneUnit
from libdnsapi.api.meta import WireModel
from libdnsapi.api.providers.route53.payloads import Vpc

def list_models(model):
    yield model
    for child in model.__subclasses__():
        yield from list_models(child)

def use(model):
    together.wait()
    model.__pydantic_validator__.isinstance_python({})
    return model.__pydantic_serializer__.to_python is not None

unbuilt = [model for model in dict.fromkeys(list_models(WireModel)) if not model.__pydantic_complete__]
together = Barrier(4)
sys.setswitchinterval(1e-5)
with ThreadPoolExecutor(4) as pool:
    for model in unbuilt:
        assert all(pool.map(use, [model] * 4))
schemas = [ZoneUnit.model_json_schema(), Vpc.model_json_schema()]
print(json.dumps({"unbuilt": len(unbuilt), "schemas": schemas}))
"""
STARTS = {
    "library": "",
    "outside provider": "from libdnsapi.runtime.imports import imports\nwith imports(extra='own'): pass",
    "webhook": _START.format(arguments=["webhook", "--help"]),
    "plugin": _START.format(arguments=["dnsapi", "explain", "--no-such-option"]),
}


@cache
def report(program: str) -> dict[str, Any]:
    """Start a program, and use each model that it has not built from four threads at once."""
    code = STARTS[program] + _REPORT
    answer = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True)  # noqa: S603 — our own
    return json.loads(answer.stdout)


def drop_descriptions(schema: object) -> object:
    if isinstance(schema, list):
        return [drop_descriptions(inner) for inner in schema]
    if isinstance(schema, dict):
        return {name: drop_descriptions(inner) for name, inner in schema.items() if name != "description"}
    return schema


@pytest.mark.parametrize(
    ("program", "has_descriptions", "is_deferred"),
    [("library", True, False), ("outside provider", True, False), ("webhook", False, False), ("plugin", False, True)],
)
def test_how_a_program_builds_its_models(program: str, *, has_descriptions: bool, is_deferred: bool) -> None:
    unit, vpc = report(program)["schemas"]

    assert ("description" in unit["properties"]["spec"]) is has_descriptions
    assert ("description" in vpc["properties"]["id"]) is has_descriptions
    assert bool(report(program)["unbuilt"]) is is_deferred


@pytest.mark.parametrize("program", ["webhook", "plugin"])
def test_the_schemas_that_check_objects_lack_only_the_descriptions(program: str) -> None:
    assert drop_descriptions(report(program)["schemas"]) == drop_descriptions(report("library")["schemas"])
