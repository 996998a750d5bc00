"""A provider as the generators see it: its row, its files and its code."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import cached_property, partial
from importlib import import_module
from pathlib import Path
from pkgutil import resolve_name
from typing import Any, cast

import yaml
from prometheus_client import CollectorRegistry

from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.provider_table import BUILT_IN, ProviderRow
from libdnsapi.engine.controller import ProviderController
from libdnsapi.engine.rest.identities import RestMetrics
from libdnsapi.engine.rest.settings import RestSettings
from libdnsapi.engine.settings import EngineSettings
from tools.generated import ROOT
from tools.providers.agreement import check_provider_object, check_row
from tools.providers.packaging import Packaging, read_packaging

Register = Callable[[CollectorRegistry], object]


@dataclass(frozen=True)
class ProviderPackage:
    """One provider. Its modules are imported only when a generator needs them, because SDKs are slow to import."""

    row: ProviderRow
    packaging: Packaging
    provider_file: Path
    """The file with its Provider object."""
    main_module: str
    """The module that has `CONTROLLER`."""
    settings_module: str
    """The module that has its subclass of `EngineSettings`."""
    is_built_in: bool = True

    @property
    def controller_title(self) -> str:
        """The name of its controller in a sentence."""
        return self.packaging.controller or f"{self.row.title} controller"

    @cached_property
    def controller(self) -> ProviderController[Any, Any]:
        """The description of its controller. Raises ValueError if its row or its Provider object say otherwise."""
        controller = cast("ProviderController[Any, Any]", import_module(self.main_module).CONTROLLER)
        identities, names = controller.identities.resource, controller.names
        if self.is_built_in:
            check_row(self.row, identities, names.process)
        check_provider_object(Provider.model_validate(provider_object(self.provider_file)), identities, names.group)
        return controller

    @cached_property
    def settings(self) -> type[EngineSettings]:
        """The model of its options. Raises ValueError unless the module has exactly one."""
        classes = {one for one in vars(import_module(self.settings_module)).values() if isinstance(one, type)}
        models = [one for one in classes if issubclass(one, EngineSettings)]
        own = [one for one in models if not one.__module__.startswith("libdnsapi.")]
        if len(own) != 1:
            raise ValueError(f"{self.settings_module} must have one subclass of EngineSettings, but has {len(own)}")
        return own[0]

    @cached_property
    def call_metrics(self) -> Register | None:
        """What registers its metrics of calls, or None if it counts no calls."""
        if self.packaging.metrics:
            return cast("Register", resolve_name(self.packaging.metrics))
        if issubclass(self.settings, RestSettings):
            return partial(RestMetrics, prefix=self.row.name, provider=self.settings.title)
        return None

    @cached_property
    def metric_names(self) -> frozenset[str]:
        """The names of those metrics. Counters end in `_total`."""
        registry = CollectorRegistry()
        if self.call_metrics is not None:
            self.call_metrics(registry)
        return frozenset(f"{one.name}_total" if one.type == "counter" else one.name for one in registry.collect())

    @property
    def calls_metric(self) -> str:
        """The counter of its `CallMetrics`, or "". It is the counter that has a histogram of durations beside it."""
        stems = {name.removesuffix("_duration_seconds") for name in self.metric_names}
        return min({f"{stem}s_total" for stem in stems} & self.metric_names, default="")


def provider_object(file: Path) -> dict[str, Any]:
    """Return the Provider object among the documents of a file. Raises ValueError unless there is exactly one."""
    with file.open() as stream:  # errors then name the file
        documents = list(yaml.safe_load_all(stream))
    found = [one for one in documents if isinstance(one, dict) and one.get("kind") == "Provider" and "spec" in one]
    if len(found) != 1:
        raise ValueError(f"{file} must have one Provider object, but has {len(found)}")
    return found[0]


def _built_in(row: ProviderRow) -> ProviderPackage:
    folder = ROOT / row.folder
    packaging = read_packaging(folder / "packaging.yaml")
    return ProviderPackage(row, packaging, folder / "provider.yaml", f"{row.package}.main", f"{row.package}.settings")


PACKAGES = tuple(map(_built_in, BUILT_IN))
