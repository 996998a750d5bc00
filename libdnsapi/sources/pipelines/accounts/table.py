"""The types of pipelines that can be managed. Each has a module of its name in this package, which offers `ACCOUNT`."""

from collections.abc import Mapping
from importlib import import_module
from typing import Any

from libdnsapi.api.provider_table import PIPELINE_PROVIDERS
from libdnsapi.sources.pipelines.accounts.account import AccountType

ACCOUNT_TYPES: Mapping[str, AccountType[Any]] = {
    type_: import_module(f"{__package__}.{type_.replace('-', '_')}").ACCOUNT for type_ in PIPELINE_PROVIDERS
}
