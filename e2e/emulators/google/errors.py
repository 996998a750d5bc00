"""Refusals in the form of Google's JSON APIs (googleapis/google-cloud-java#808)."""

from typing import Any

Json = dict[str, Any]


class ApiError(Exception):
    """An HTTP status with one or more problems, each a reason and a message."""

    def __init__(self, status: int, *problems: tuple[str, str]) -> None:
        """Store both."""
        super().__init__(status, problems)
        self.status, self.problems = status, problems

    def body(self) -> Json:
        """Return the body of the answer."""
        errors = [{"domain": "global", "reason": reason, "message": message} for reason, message in self.problems]
        return {"error": {"code": self.status, "message": self.problems[0][1], "errors": errors}}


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
