"""Reads the parameters of a ZoneClass, in the Provider's storage version, with the provider's dialect.

The client caches the results of conversion webhooks.
"""

from dataclasses import dataclass
from typing import Protocol

from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.dns.zoneclass import ZoneClass
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.reasons import Reason
from libdnsapi.contract.cel.engine import CelEngine
from libdnsapi.contract.conversion import (
    ConversionClient,
    ConversionFailed,
    ConversionOutcome,
    ConversionUnavailable,
    Converted,
    InvalidPayload,
    StorageNotResolved,
)
from libdnsapi.contract.payloads import CompiledContracts, convert
from libdnsapi.contract.targets import Target
from libdnsapi.contract.versions import Contract, VersionContract
from libdnsapi.engine.adapter import Dialect, InvalidPayloadError, ZonePolicy


@dataclass(frozen=True, slots=True)
class ParametersProblem:
    """Why a class has no usable parameters, in the words of its Accepted condition.

    `retry` is True if the problem may pass without any event.
    """

    status: ConditionStatus
    reason: Reason
    message: str
    retry: bool = False


Parameters = ZonePolicy | ParametersProblem


class ParametersSource(Protocol):
    """Reads the parameters of classes. `ClassParameters` implements it."""

    async def read(self, zone_class: ZoneClass, provider: Provider | None) -> Parameters:
        """Return the class's rules for zones, or why they cannot be read."""
        ...


class ClassParameters:
    """Reads parameters. The settings name the Provider and the storage version that this controller implements."""

    def __init__(
        self,
        engine: CelEngine,
        conversions: ConversionClient,
        dialect: Dialect,
        *,
        provider_name: str,
        storage_version: str,
    ) -> None:
        """Start without compiled Providers."""
        self._contracts = CompiledContracts(engine)
        self._conversions = conversions
        self._dialect = dialect
        self._provider_name = provider_name
        self._storage_version = storage_version

    async def read(self, zone_class: ZoneClass, provider: Provider | None) -> Parameters:
        """Return the class's rules for zones, or why they cannot be read.

        `provider` is the cached Provider that the class names, None if it does not exist.
        """
        named = zone_class.spec.provider
        if named.name != self._provider_name:
            return _invalid(Reason.INVALID_PROVIDER, f"this controller implements the Provider {self._provider_name}")
        if provider is None:
            return _unresolved(f"the Provider {named.name} does not exist")
        contract = self._contracts.of(provider)
        problem = self._version_problem(contract, named.version)
        if problem is not None:
            return problem
        return policy_of(await self._converted(contract, zone_class), self._dialect)

    def version(self, provider: Provider, name: str) -> VersionContract | None:
        """Return one compiled version of a Provider."""
        return self._contracts.of(provider).version(name)

    def _version_problem(self, contract: Contract, version: str) -> ParametersProblem | None:
        name = contract.provider.metadata.name
        if contract.version(version) is None:
            return _invalid(Reason.INVALID_PROVIDER, f"the Provider {name} has no version {version}")
        if contract.storage is None:
            return _unresolved(f"the Provider {name} has no single storage version")
        if contract.storage.name != self._storage_version:
            return _unresolved(
                f"the storage version of the Provider {name} is {contract.storage.name}; this controller reads "
                f"{self._storage_version}"
            )
        return None

    async def _converted(self, contract: Contract, zone_class: ZoneClass) -> ConversionOutcome:
        meta, spec = zone_class.metadata, zone_class.spec
        payload: JsonObject = {"parameters": spec.parameters}
        context: JsonObject = {"zoneClass": {"namespace": meta.namespace, "name": meta.name}}
        version = spec.provider.version
        return await convert(self._conversions, contract, Target.ZONE_CLASS, version, payload, context)


def policy_of(outcome: ConversionOutcome, dialect: Dialect) -> Parameters:
    """Read the parameters that a conversion returned. Pure."""
    match outcome:
        case Converted(payload=payload):
            return _read(payload, dialect)
        case InvalidPayload(message=message) | ConversionFailed(message=message):
            return _invalid(Reason.INVALID_PARAMETERS, message)
        case ConversionUnavailable(message=message):
            return ParametersProblem(ConditionStatus.UNKNOWN, Reason.RECONCILE_ERROR, message, retry=True)
        case StorageNotResolved(message=message):
            return _unresolved(message)


def _read(payload: JsonObject, dialect: Dialect) -> Parameters:
    parameters = payload.get("parameters")
    try:
        return dialect.policy(parameters if isinstance(parameters, dict) else {})
    except InvalidPayloadError as error:
        message = f"spec.parameters: not understood in the storage version: {error}"
        return _invalid(Reason.INVALID_PARAMETERS, message)


def _invalid(reason: Reason, message: str) -> ParametersProblem:
    return ParametersProblem(ConditionStatus.FALSE, reason, message)


def _unresolved(message: str) -> ParametersProblem:
    return ParametersProblem(ConditionStatus.UNKNOWN, Reason.PROVIDER_STORAGE_VERSION_NOT_RESOLVED, message)
