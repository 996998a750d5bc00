"""A provider of nothing: its identities work as a test says."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

from pydantic import Field

from libdnsapi.api.conditions import Verdict
from libdnsapi.api.dns.identity import Identity, IdentityKind, IdentityStatus
from libdnsapi.api.meta import ObjectKey, ResourceType, WireModel
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import ready, refused
from libdnsapi.engine.adapter import Service
from libdnsapi.engine.identity.adapter import CheckedCredentials, IdentityAdapter


class ExampleSpec(WireModel):
    user: str = "main"
    secret: str = ""


class ExampleStatus(IdentityStatus):
    quota: int | None = None


class ExampleIdentity(Identity):
    spec: ExampleSpec
    status: ExampleStatus = Field(default_factory=ExampleStatus)

    @property
    def account(self) -> str:
        return self.spec.user

    @property
    def secret_name(self) -> str:
        return self.spec.secret


EXAMPLES = IdentityKind(
    ResourceType("example.test", "v1alpha1", "ExampleIdentity", "exampleidentities"), ExampleIdentity
)


def example(
    *, spec: Mapping[str, object] | None = None, status: IdentityStatus | None = None, generation: int = 1
) -> ExampleIdentity:
    """Return platform/main."""
    return ExampleIdentity.model_validate(
        {
            "metadata": {"namespace": "platform", "name": "main", "uid": "uid-1", "generation": generation},
            "spec": spec or {},
            "status": status.model_dump(mode="json", by_alias=True, exclude_none=True) if status else {},
        }
    )


def answer() -> CheckedCredentials:
    return CheckedCredentials(ready("They work"), ExampleStatus(quota=7))


@dataclass
class ExampleAdapter(IdentityAdapter[ExampleIdentity]):
    """Refuses the user `nobody`; each check calls `answers`."""

    answers: Callable[[], CheckedCredentials] = answer
    checks: int = 0
    released: list[ObjectKey] = field(default_factory=list)

    def refusal(self, identity: ExampleIdentity) -> Verdict | None:
        return refused(Reason.DENIED_BY_POLICY, "spec.user: no such user") if identity.spec.user == "nobody" else None

    async def check(self, identity: ExampleIdentity) -> CheckedCredentials:
        self.checks += 1
        return self.answers()

    def service(self, identity: ExampleIdentity, *, cleanup: bool = False) -> Service:
        raise NotImplementedError

    def release(self, identity: ObjectKey) -> None:
        self.released.append(identity)

    async def aclose(self) -> None:
        """Close nothing."""
