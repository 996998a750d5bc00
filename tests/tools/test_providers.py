"""The row, the code and the Provider object of each provider agree, and mistakes in packaging.yaml are reported."""

from dataclasses import replace

import pytest
import yaml

from libdnsapi.api.meta import ResourceType
from libdnsapi.api.names import VERSION
from libdnsapi.engine.names import ControllerNames
from tools.providers.alerts import alert_group
from tools.providers.charts import chart_files
from tools.providers.package import PACKAGES, ProviderPackage
from tools.providers.packaging import Packaging

each_provider = pytest.mark.parametrize("package", PACKAGES, ids=lambda package: package.row.name)


@each_provider
def test_the_controller_has_the_names_of_its_row(package: ProviderPackage) -> None:
    row, controller, options = package.row, package.controller, package.settings.model_fields

    assert controller.names == ControllerNames(row.process, row.group, row.name)
    assert controller.identities.resource == ResourceType(row.group, VERSION, row.identity_kind, row.identity_plural)
    assert (options["controller_name"].default, options["provider_name"].default) == (row.controller_name, row.group)


@each_provider
def test_the_provider_object_has_the_names_of_its_row(package: ProviderPackage) -> None:
    row, provider = package.row, yaml.safe_load(package.provider_file.read_text())

    assert provider["metadata"]["name"] == row.group
    for version in provider["spec"]["versions"]:
        assert version["identity"]["resource"] == {"group": row.group, "kind": row.identity_kind, "scope": "Namespaced"}


@each_provider
def test_fewer_than_60_lines_of_its_chart_are_written_by_hand(package: ProviderPackage) -> None:
    file = package.provider_file.with_name("packaging.yaml")

    assert len(file.read_text().splitlines() if file.is_file() else ()) < 60


def test_an_unknown_field_is_refused() -> None:
    with pytest.raises(ValueError, match="shortname"):
        Packaging.model_validate({"shortname": "x"})


def test_a_hint_for_an_unknown_value_is_refused() -> None:
    package = replace(PACKAGES[0], packaging=Packaging(hints={"settings.wokers": "Many."}))

    with pytest.raises(ValueError, match=r"has a hint for settings\.wokers"):
        chart_files(package, "")


def test_an_own_alert_needs_an_expression() -> None:
    package = replace(PACKAGES[0], packaging=Packaging.model_validate({"alerts": {"Denyed": {"summary": "No."}}}))

    with pytest.raises(ValueError, match="Denyed needs expr and summary"):
        alert_group(package)
