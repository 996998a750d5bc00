"""The members of a RecordSet's `adoption` that mean the same at every provider. Core and the engine read them."""

from typing import Literal

from pydantic import ConfigDict, Field

from libdnsapi.api.kubernetes.schema import rule, validations
from libdnsapi.api.meta import JsonObject, WireModel

AFFIX_PATTERN = r"^([-A-Za-z0-9_.]|%\{record_type\})*$"

# No marker can name these owners, because a comma ends an owner id there. So these adoptions neither create a record
# nor take one by themselves. They get only what a receipt, the ledger or a confirmation gives to any RecordSet.
OWN_RECORD_ONLY: JsonObject = {"enabled": True, "marker": {"txtOwnerId": "nobody, only its own record"}}
LAST_LOOK: JsonObject = {"enabled": True, "marker": {"txtOwnerId": "nobody, about to be deleted"}}


class MarkerSettings(WireModel):
    """The flags with which an ExternalDNS deployment wrote its TXT markers."""

    model_config = ConfigDict(
        json_schema_extra=validations(
            rule(
                "!has(self.txtPrefix) || !has(self.txtSuffix) || self.txtPrefix == '' || self.txtSuffix == ''",
                "ExternalDNS uses either txtPrefix or txtSuffix, never both",
                "txtSuffix",
            )
        )
    )

    txt_owner_id: str = Field(min_length=1, max_length=253)
    """Its --txt-owner-id. Without that flag, the id is "default"."""
    txt_prefix: str | None = Field(default=None, max_length=253, pattern=AFFIX_PATTERN)
    """Its --txt-prefix; it may contain %{record_type}."""
    txt_suffix: str | None = Field(default=None, max_length=253, pattern=AFFIX_PATTERN)
    """Its --txt-suffix; it may contain %{record_type}."""
    txt_wildcard_replacement: str | None = Field(default=None, max_length=63, pattern=r"^[-A-Za-z0-9_]*$")
    """Its --txt-wildcard-replacement."""


class CommonAdoption(WireModel):
    """What `adoption` can say beside `enabled` and `whenMissing`."""

    when_different: Literal["Fail", "Overwrite"] = "Fail"
    """What happens when the existing record set differs."""
    marker: MarkerSettings | None = None
    """If set, only a record set whose TXT marker names this owner is taken over."""
    preview: bool = False
    """True: only compare with the provider. The RecordSet writes nothing and owns nothing."""


def needs_permission(adoption: JsonObject | None) -> bool:
    """Return True if this `adoption` can take over a record that differs, or one that ExternalDNS has marked."""
    if adoption is None or adoption in (OWN_RECORD_ONLY, LAST_LOOK):
        return False
    return adoption.get("whenDifferent") == "Overwrite" or "marker" in adoption
