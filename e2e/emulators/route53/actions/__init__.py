"""The API actions, by subject. Each takes a Call and returns a Reply or raises AwsError or InvalidChangeBatchError."""

from typing import Final

from e2e.emulators.route53.actions import changes, dnssec, health_checks, limits, records, tags, vpcs, zone_lists, zones
from e2e.emulators.route53.call import Operation

OPERATIONS: Final[tuple[Operation, ...]] = (
    *zones.OPERATIONS,
    *zone_lists.OPERATIONS,
    *records.OPERATIONS,
    *changes.OPERATIONS,
    *tags.OPERATIONS,
    *limits.OPERATIONS,
    *dnssec.OPERATIONS,
    *vpcs.OPERATIONS,
    *health_checks.OPERATIONS,
)
