"""The durations that each service takes for a setting, from the bounds of its own options."""

from annotated_types import Ge, Gt
from pydantic_settings import BaseSettings

from core_controller.settings import CoreSettings
from libdnsapi.api.meta import JsonObject
from libdnsapi.runtime.settings import LONGEST_DURATION
from tools.providers.package import PACKAGES
from tools.values_schema import SETTINGS
from tools.values_types import DURATION
from webhook.settings import WebhookSettings

SERVICES: dict[str, type[BaseSettings]] = {
    "core": CoreSettings,
    **{package.row.name: package.settings for package in PACKAGES},
    "sources": CoreSettings,
    "webhook": WebhookSettings,
}
"""The settings that each component's command line is read by."""
MOST = LONGEST_DURATION.total_seconds()
MORE_THAN_NOUGHT = 0.000001
"""Seconds of the shortest duration but nought."""


def snake(name: str) -> str:
    """Return the name of a setting as the services write it: `drift_interval` for `driftInterval`."""
    return "".join(f"_{letter.lower()}" if letter.isupper() else letter for letter in name)


def least() -> dict[str, dict[str, float]]:
    """Return, by component and setting, the seconds of the shortest duration that the service takes."""
    return {component: least_of(SERVICES[component], settings) for component, settings in SETTINGS.items()}


def least_of(model: type[BaseSettings], settings: dict[str, JsonObject]) -> dict[str, float]:
    """Return the same for one service. A duration without a lower bound may be zero."""
    return {name: _least(model, name) for name, schema in settings.items() if schema is DURATION}


def _least(model: type[BaseSettings], name: str) -> float:
    for bound in model.model_fields[snake(name)].metadata:
        if isinstance(bound, Ge):
            return float(bound.ge.total_seconds())  # type: ignore[attr-defined]
        if isinstance(bound, Gt):
            return float(bound.gt.total_seconds()) or MORE_THAN_NOUGHT  # type: ignore[attr-defined]
    return 0.0
