"""Decides which identities may use the cloud credentials of the controller's pod. By default none may."""

from fnmatch import fnmatchcase

from libdnsapi.api.conditions import Verdict
from libdnsapi.api.reasons import Reason
from libdnsapi.api.verdicts import refused
from libdnsapi.engine.rest.settings import RestSettings
from libdnsapi.engine.settings import NameList

_OWN_PRINCIPAL = "self"
"""In `allowed_principals`, this stands for an identity that names no principal."""


class CloudSettings(RestSettings):
    """Run the controller of a provider whose identities can have `credentials.runtime`."""

    runtime_identity_namespaces: NameList = ()
    """Namespaces whose identities may use the controller's own credentials (credentials.runtime); * is any text."""
    allowed_principals: NameList = ()
    """Whom credentials.runtime may act as; * matches any text, self is the pod's own principal. Empty: anyone."""

    def runtime_refusal(self, namespace: str, principal: str | None) -> Verdict | None:
        """Return why an identity may not use `credentials.runtime`, or None.

        `principal` is the service account or client id that the identity names. Its case does not matter.
        """
        if not _matches(namespace, self.runtime_identity_namespaces):
            return refused(
                Reason.DENIED_BY_POLICY,
                "spec.credentials.runtime: identities of this namespace may not use the controller's own credentials. "
                "Use secretRef, or ask the operator to add the namespace to the provider's chart value "
                "settings.runtimeIdentityNamespaces (--runtime-identity-namespaces).",
            )
        if self.allowed_principals and not _matches(principal or _OWN_PRINCIPAL, self.allowed_principals):
            who, entry = ("this principal", "it") if principal else ("the controller itself", _OWN_PRINCIPAL)
            return refused(
                Reason.DENIED_BY_POLICY,
                f"spec.credentials.runtime: identities may not act as {who}; "
                f"ask the platform team to add {entry} to --allowed-principals",
            )
        return None


def _matches(text: str, patterns: tuple[str, ...]) -> bool:
    return any(fnmatchcase(text.lower(), pattern.lower()) for pattern in patterns)
