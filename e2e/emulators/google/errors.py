"""Refusals in the form of Google's JSON APIs (googleapis/google-cloud-java#808)."""

from typing import Any

Json = dict[str, Any]


class ApiError(Exception):
    """An HTTP status with one or more problems, each a reason and a message."""

    def __init__(self, status: int, *problems: tuple[str, str], cause: str = "") -> None:
        """Store all. `cause` is the reason of an ErrorInfo in `details`."""
        super().__init__(status, problems)
        self.status, self.problems, self.cause = status, problems, cause

    def body(self) -> Json:
        """Return the body of the answer."""
        errors = [{"domain": "global", "reason": reason, "message": message} for reason, message in self.problems]
        info = {"@type": "type.googleapis.com/google.rpc.ErrorInfo", "reason": self.cause, "domain": "googleapis.com"}
        details = {"details": [info]} if self.cause else {}
        return {"error": {"code": self.status, "message": self.problems[0][1], "errors": errors, **details}}


def lacks_scope() -> ApiError:
    """Return the error for a token without the OAuth scope (hectorj/terraform-provider-googlesiteverification#28)."""
    problem = "insufficientPermissions", "Request had insufficient authentication scopes."
    return ApiError(403, problem, cause="ACCESS_TOKEN_SCOPE_INSUFFICIENT")


def outside_perimeter() -> ApiError:
    """Return the error of VPC Service Controls (cloudquery/cloudquery#1062; the reason in `errors` is assumed)."""
    message = "Request is prohibited by organization's policy. vpcServiceControlsUniqueIdentifier: emulated-1"
    return ApiError(403, ("forbidden", message), cause="SECURITY_POLICY_VIOLATED")


def reserved(domain: str) -> ApiError:
    """Return the error for a domain that gets no zone (hashicorp/terraform-provider-google#18953, shortened)."""
    message = f"The domain '{domain}' (or its child domains) may be reserved or registered already."
    return ApiError(400, ("managedZoneDnsNameNotAvailable", message))


def not_found(element: str, name: str) -> tuple[str, str]:
    """Return the problem for something that does not exist (kubernetes-sigs/external-dns#2817)."""
    return "notFound", f"The '{element}' resource named '{name}' does not exist."


def exists(element: str, name: str) -> tuple[str, str]:
    """Return the problem for something that exists already (errors; the words are assumed)."""
    return "alreadyExists", f"The resource '{element}' named '{name}' already exists"


def invalid(element: str, value: object) -> tuple[str, str]:
    """Return the problem for a wrong value (DNSControl/dnscontrol#349)."""
    return "invalid", f"Invalid value for '{element}': '{value}'"


def required(element: str) -> tuple[str, str]:
    """Return the problem for a missing field (GoogleCloudPlatform/cloud-foundation-toolkit#466)."""
    return "required", f"The '{element}' parameter is required but was missing."
