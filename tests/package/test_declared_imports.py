"""Each imported library is declared in pyproject.toml, and an image's code needs only that image's extra.

The development environment has all extras and their indirect dependencies, so no other test notices a missing one.
deptry treats all extras as one, and does not tell `azure.core` from `azure.identity`.
"""

import re
import sys
from collections.abc import Iterator
from functools import cache
from importlib.metadata import distribution

import grimp
import pytest
from packaging.requirements import Requirement

from tests.package.project import PROJECT

PRODUCT = PROJECT["tool"]["importlinter"]["root_packages"]
DEVELOPMENT = ("benchmarks", "e2e", "tests", "tools", "libdnsapi.testing")
EXTRAS = PROJECT["project"]["optional-dependencies"]
EXTRA_OF = {"kubectl_dns": "cli", "sources_controller": "core"}
"""Any other package has the extra of its own name, without `_controller`."""


def requirements_of(importer: str) -> list[str]:
    """Return the requirements that are certain to be installed where a module runs."""
    declared = list(PROJECT["project"]["dependencies"])
    if any(f"{importer}.".startswith(f"{package}.") for package in DEVELOPMENT):
        return declared + PROJECT["dependency-groups"]["dev"] + [one for extra in EXTRAS.values() for one in extra]
    package = importer.partition(".")[0]
    return declared + EXTRAS.get(EXTRA_OF.get(package, package.removesuffix("_controller")), [])


@cache
def modules_of(requirement: str) -> frozenset[str]:
    record = distribution(Requirement(requirement).name).read_text("RECORD") or ""
    paths = re.findall(r"^([\w/]+)\.(?:pyi?|[\w.-]*so),", record, re.MULTILINE)
    return frozenset(path.removesuffix("/__init__").replace("/", ".") for path in paths)


def is_declared(importer: str, imported: str) -> bool:
    return any(imported in modules_of(requirement) for requirement in requirements_of(importer))


def library_imports() -> Iterator[tuple[str, str]]:
    """Yield each importer with the full name of a library's module. Imports for the type checker do not count."""
    ours = {name.partition(".")[0] for name in (*PRODUCT, *DEVELOPMENT)}
    graph = grimp.build_graph(*ours, include_external_packages=True, exclude_type_checking_imports=True, cache_dir=None)
    for library in {name.partition(".")[0] for name in graph.modules} - ours - sys.stdlib_module_names:
        for importer in graph.find_modules_that_directly_import(library):
            for details in graph.get_import_details(importer=importer, imported=library):
                yield importer, details["line_contents"].split()[1]


def test_every_imported_library_is_declared() -> None:
    imports = set(library_imports())

    assert {("tests.package.test_declared_imports", "grimp"), ("libdnsapi.runtime.transport", "aiohttp")} <= imports
    assert sorted(pair for pair in imports if not is_declared(*pair)) == []


@pytest.mark.parametrize(
    ("importer", "imported", "expected"),
    [
        ("webhook.main", "fastapi", True),
        ("core_controller.main", "fastapi", False),
        ("libdnsapi.runtime", "click", False),
        ("libdnsapi.runtime", "pytest", False),
        ("libdnsapi.testing.clock", "pytest", True),
        ("azure_controller.tokens", "azure.identity", True),
        ("azure_controller.tokens", "azure.mgmt.dns", False),
        ("tools.drift", "multidict", False),
    ],
)
def test_another_extra_or_an_indirect_dependency_is_not_enough(importer: str, imported: str, *, expected: bool) -> None:
    assert is_declared(importer, imported) is expected
