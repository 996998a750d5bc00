"""Answers that say no: an HTTP status and Cloudflare's own codes."""

from dataclasses import dataclass

from pydantic import JsonValue


@dataclass
class CloudflareError(Exception):
    """A refused call. `pointer` names the operation of a batch."""

    status: int
    code: int
    message: str
    pointer: str = ""

    def __str__(self) -> str:
        """Return code and message."""
        return f"{self.code}: {self.message}"

    def body(self) -> dict[str, JsonValue]:
        """Return the answer."""
        error: dict[str, JsonValue] = {"code": self.code, "message": self.message}
        if self.pointer:
            error["source"] = {"pointer": self.pointer}
        return {"success": False, "errors": [error], "messages": [], "result": None}


def invalid(code: int, message: str) -> CloudflareError:
    """Return the refusal of a record that is wrong by itself.

    Since October 2024 the code is not wrapped in a general 1004. Source: Cloudflare's "API deprecations".
    """
    return CloudflareError(400, code, message)


def wrong_location(address: str) -> CloudflareError:
    """Return the refusal by a token's IP address filter. Source: jeessy2/ddns-go#1341."""
    return CloudflareError(403, 9109, f"Cannot use the access token from location: {address}")


def may_not_list_zones(token_id: str) -> CloudflareError:
    """Return the refusal of a list of zones. Sources: troglobit/inadyn#285; go-acme/lego#1021 for the status."""
    actor, permission = f"com.cloudflare.api.token.{token_id}", "com.cloudflare.api.account.zone.list"
    return CloudflareError(403, 0, f"Actor '{actor}' requires permission '{permission}' to list zones")
