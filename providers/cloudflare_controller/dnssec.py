"""Reads and switches the signing of a zone. Source: Cloudflare's "DNSSEC states"."""

from dataclasses import replace
from http import HTTPStatus
from typing import Literal

import msgspec

from cloudflare_controller.api import call
from cloudflare_controller.refusals import ApiProblem, call_error
from libdnsapi.provider import ApiRequest, Failure, JsonObject, Priority, RestClient, ServiceError, Signing, Switch

LARGEST_TTL = 86_400
"""The usual TTL of the apex NS, and Cloudflare's limit. So it also covers the SOA, automatic TTLs and mixed ones."""
_ON = frozenset({"pending", "active"})
_ERROR = "Cloudflare reports the DNSSEC status error. See the zone's DNS settings in its dashboard."


class _Dnssec(msgspec.Struct, frozen=True):
    status: Literal["pending", "active", "pending-disabled", "disabled", "error"]
    modified_on: str | None = None
    flags: float | None = None
    algorithm: str | None = None
    public_key: str | None = None
    ds: str | None = None
    dnssec_multi_signer: bool | None = None

    @property
    def is_deleted(self) -> bool:
        """In every other state, Cloudflare signs."""
        return self.status == "disabled" and not self.modified_on


async def read_signing(api: RestClient, zone_id: str) -> Signing:
    """Return the signing as the engine sees it."""
    found, off = await _call(api, zone_id, "GET", _Dnssec), Signing(Switch.OFF, unlisted_ttl=LARGEST_TTL)
    if found.is_deleted:
        return off
    keys = (f"{int(found.flags or 257)} 3 {found.algorithm} {found.public_key}",) if found.public_key else ()
    if found.status in _ON and not keys:
        raise ServiceError(Failure.UNAVAILABLE, "Cloudflare does not show the zone's key yet")
    seen = replace(off, switch=Switch.HALFWAY, keys=keys, failure=_ERROR if found.status == "error" else "")
    seen = replace(seen, parent_has_ds=found.status in {"active", "pending-disabled"})
    if found.dnssec_multi_signer:  # the parent also needs the DS of the other signers
        return replace(seen, switch=Switch.MANUAL)
    if found.status in _ON:
        ds = (" ".join(found.ds.split()[-4:]),) if found.ds else ()
        return replace(seen, switch=Switch.ON, ds=ds, can_withdraw_ds=True)
    return replace(seen, deletes_ds=not seen.failure)


async def switch_signing(api: RestClient, zone_id: str, *, signed: bool) -> None:
    """Make the missing steps. Only a disabled zone can stop signing."""
    if signed:
        if (await _call(api, zone_id, "GET", _Dnssec)).status not in _ON:
            await _call(api, zone_id, "PATCH", msgspec.Raw, {"status": "active"})
        return
    found = await disable_signing(api, zone_id)
    if found.status != "disabled":
        message = "Cloudflare has not yet seen that the DS is gone"
        raise ServiceError(Failure.PRIOR_REQUEST_NOT_COMPLETE, message, parent_has_ds=True)
    if not found.is_deleted:
        await _call(api, zone_id, "DELETE", msgspec.Raw)


async def disable_signing(api: RestClient, zone_id: str) -> _Dnssec:
    """Set the status `disabled`. The zone stays signed, and its CDS asks the registrar to remove the DS."""
    found = await _call(api, zone_id, "GET", _Dnssec)
    if found.status.endswith("disabled"):
        return found
    return await _call(api, zone_id, "PATCH", _Dnssec, {"status": "disabled"})


async def _call[ResultT](
    api: RestClient, zone_id: str, method: str, kind: type[ResultT], body: JsonObject | None = None
) -> ResultT:
    """Make a call without the reservation of a record batch."""
    request = ApiRequest(
        f"{method.title()}DNSSEC", method, f"/zones/{zone_id}/dnssec", {}, body, zone_id, Priority.VERIFY
    )
    return (await call(replace(api, reserved=set()), request, kind, _error)).result


def _error(status: int, problems: tuple[ApiProblem, ...]) -> ServiceError:
    error = call_error(status, problems, in_zone=True)
    if status != HTTPStatus.FORBIDDEN or not problems:
        return error
    # ACCESS_DENIED would raise an alert, although records may work.
    advice = "DNSSEC needs the token permission Zone, DNS, Edit"
    return replace(error, failure=Failure.INVALID_REQUEST, forbidden=True, advice=advice)
