"""The zone and the credentials of a run, and the provider's own service for them."""

from base64 import b64encode
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml
from prometheus_client import CollectorRegistry
from pydantic import ValidationError

from libdnsapi.api.dns.identity import Identity
from libdnsapi.api.meta import SECRETS
from libdnsapi.engine.adapter import ProviderZone, Service
from libdnsapi.engine.cluster.secrets import CredentialSecret, IdentitySecrets
from libdnsapi.engine.context import AdapterContext
from libdnsapi.runtime.clock import SystemClock
from libdnsapi.runtime.informer import Informer
from libdnsapi.testing.kubernetes import FakeKubernetes
from tools.providers.package import ProviderPackage

NAMESPACE = "live"
Document = Mapping[str, Any]
NO_SECRET: Document = {"metadata": {"name": ""}, "data": {}}
"""For a provider whose credentials are in another process."""
_SEE_EXAMPLE = "docs/reference/support.md#test-a-real-zone shows such a file"


class SetupError(Exception):
    """The run cannot begin. The text has no credentials."""


@dataclass(frozen=True)
class Target:
    """An existing zone, an identity and its Secret. `settings` replace the controller's, without validation."""

    domain: str
    identity: Document = field(repr=False)
    secret: Document = field(repr=False)
    settings: Mapping[str, object] = field(default_factory=dict)
    zone_id: str = ""


@dataclass(frozen=True)
class Connection:
    """The provider's service, not fenced yet."""

    service: Service
    zone: ProviderZone
    identity: Identity


def secret(name: str, values: Mapping[str, str]) -> Document:
    """Return a Secret with these values."""
    return {
        "metadata": {"name": name},
        "data": {key: b64encode(text.encode()).decode() for key, text in values.items()},
    }


def named(package: ProviderPackage, domain: str, file: Path, zone_id: str, *, has_secret: bool = True) -> Target:
    """Read a file with one identity and one Secret, as they would be applied to a cluster. Raises SetupError."""
    domain = domain.lower().removesuffix(".")
    try:
        documents = [one for one in yaml.safe_load_all(file.read_bytes()) if isinstance(one, dict)]
    except OSError as error:
        raise SetupError(f"cannot read {file}: {error.strerror}") from None
    except yaml.YAMLError as error:  # Its text quotes the file.
        mark = getattr(error, "problem_mark", None)
        raise SetupError(f"{file} is not valid YAML{f' at line {mark.line + 1}' if mark else ''}") from None
    kind = package.row.identity_kind
    identities, secrets = ([one for one in documents if one.get("kind") == wanted] for wanted in (kind, "Secret"))
    if not has_secret:
        if len(identities) != 1:
            raise SetupError(f"{file} must have one {kind}; it has {len(identities)}")
        return Target(domain, identities[0], NO_SECRET, zone_id=zone_id)
    if (len(identities), len(secrets)) != (1, 1):
        raise SetupError(
            f"{file} must have one {kind} and one Secret; it has {len(identities)} and {len(secrets)}. {_SEE_EXAMPLE}"
        )
    try:
        (given,) = secrets
        found = secret(given["metadata"]["name"], given.get("stringData") or {})
        found = {**found, "data": {**(given.get("data") or {}), **found["data"]}}
        CredentialSecret.model_validate(found)
    except AttributeError, KeyError, TypeError, ValueError:
        raise SetupError(f"the Secret in {file} needs a name, and texts as its values. {_SEE_EXAMPLE}") from None
    return Target(domain, identities[0], found, zone_id=zone_id)


@asynccontextmanager
async def connected(package: ProviderPackage, target: Target) -> AsyncIterator[Connection]:
    """Test the credentials and find the zone. Raises SetupError or ServiceError."""
    identity, fields = read_identity(package, target), package.settings.model_fields
    try:
        required = {name: value for name, value in target.settings.items() if fields[name].is_required()}
        settings = package.settings(**required).model_copy(update=target.settings)  # type: ignore[arg-type]
    except ValidationError as error:
        raise SetupError(f"a variable for the controller is wrong: {_problems(error)}") from None
    adapter = package.controller.connect(settings, _context(package, target))
    try:
        if refusal := adapter.refusal(identity):
            raise SetupError(refusal.message)
        checked = await adapter.check(identity)
        if not checked.ready.is_true:
            raise SetupError(checked.ready.message)
        identity = identity.model_copy(update={"status": checked.status})
        service = adapter.service(identity)
        yield Connection(service, await _zone(service, target), identity)
    finally:
        await adapter.aclose()


def read_identity(package: ProviderPackage, target: Target) -> Identity:
    """Return the target's identity, which must take its credentials from the target's Secret. Raises SetupError."""
    document = {"metadata": {"namespace": NAMESPACE, "name": "live"}, "spec": target.identity.get("spec")}
    try:
        identity: Identity = package.controller.identities.model.model_validate(document)
    except ValidationError as error:
        raise SetupError(f"the {package.row.identity_kind} is not valid: {_problems(error)}") from None
    if identity.secret_name != target.secret["metadata"]["name"]:
        raise SetupError(
            "the identity's secretRef must name the Secret of its file; "
            f"the credentials of this machine are never used. {_SEE_EXAMPLE}"
        )
    return identity


def _problems(error: ValidationError) -> str:
    return "; ".join(f"{'.'.join(map(str, one['loc']))}: {one['msg']}" for one in error.errors())


def _context(package: ProviderPackage, target: Target) -> AdapterContext:
    kubernetes = FakeKubernetes()
    informer = Informer(kubernetes, SECRETS, CredentialSecret)
    metadata = {"namespace": NAMESPACE, "name": target.secret["metadata"]["name"] or "none"}
    informer.store.observe(kubernetes.seed(SECRETS, {"metadata": metadata, "data": target.secret["data"]}))
    secrets = IdentitySecrets({NAMESPACE: informer}, package.row.title)
    return AdapterContext(secrets, SystemClock(), CollectorRegistry(), lambda: None, lambda _: None)


async def _zone(service: Service, target: Target) -> ProviderZone:
    found = [zone for zone in await service.zones_of(target.domain) if not zone.unfit]
    fitting = [zone for zone in found if not target.zone_id or zone.id.split("/")[-1] == target.zone_id.split("/")[-1]]
    if not found:
        raise SetupError(f"the identity sees no zone {target.domain}. Create it first; this program creates none")
    if len(fitting) != 1:
        raise SetupError(f"choose a zone of {target.domain} with ZONE_ID: {', '.join(zone.id for zone in found)}")
    return fitting[0]
