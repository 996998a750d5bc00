"""The table of providers agrees with what clusters store, and is quick to import."""

import subprocess
import sys

import pytest

from libdnsapi.api.dns.annotations import annotation_problems
from libdnsapi.api.provider_table import BUILT_IN, ProviderRow, import_modules

each_provider = pytest.mark.parametrize("row", BUILT_IN, ids=lambda row: row.name)


def test_the_table_imports_no_models() -> None:
    program = "import sys, libdnsapi.api.provider_table; sys.exit('pydantic' in sys.modules)"

    assert subprocess.run([sys.executable, "-c", program], check=False).returncode == 0  # noqa: S603 — our own


@each_provider
def test_an_unknown_annotation_below_a_providers_group_gets_a_warning(row: ProviderRow) -> None:
    (problem,) = annotation_problems("RecordSet", {f"{row.group}/proxied": "true"})

    assert problem.startswith(f"Annotation {row.group}/proxied is unknown and has no effect.")


def test_a_missing_module_of_a_provider_is_an_error() -> None:
    with pytest.raises(ModuleNotFoundError):
        import_modules("libdnsapi.api.providers.{}", [ProviderRow("other", "Other DNS", "OtherIdentity")])
