"""The regions that Route 53 takes: the enums of its service model in botocore."""

from functools import cache
from typing import Literal

from e2e.emulators.route53.errors import invalid_input

Shape = Literal["ResourceRecordSetRegion", "VPCRegion"]


def check_region(region: str, shape: Shape) -> None:
    """Raise AwsError InvalidInput for a region that the enum lacks. The text is assumed."""
    if region not in _regions(shape):
        raise invalid_input(f"Value '{region}' failed to satisfy constraint: Member must be a {shape}")


@cache
def _regions(shape: Shape) -> frozenset[str]:
    from botocore.loaders import Loader  # noqa: PLC0415 — it would slow every start

    return frozenset(Loader().load_service_model("route53", "service-2")["shapes"][shape]["enum"])
