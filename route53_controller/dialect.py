"""The engine's `Dialect` for Route 53, built on `aws.wire`. Pure."""

from collections.abc import Collection, Iterable, Sequence

from pydantic import ValidationError

from libdnsapi.api.providers.route53.payloads import ClassVpc, RecordSetAdoption, ZoneAdoption, ZoneClassParameters
from libdnsapi.api.providers.route53.rules import NEVER_FAILS_OVER
from libdnsapi.provider import (
    Adoption,
    Guard,
    InvalidPayloadError,
    JsonObject,
    Network,
    ProviderZone,
    RecordSet,
    RecordSetItem,
    Terms,
    Traits,
    ZoneFileDialect,
    ZonePolicy,
    parsed,
)
from route53_controller.aws import wire
from route53_controller.aws.api import alias_of
from route53_controller.aws.wire.routing import is_primary_without_check, only_standbys


class Route53Dialect(ZoneFileDialect):
    """How Route 53 writes DNS records."""

    words = Terms(
        provider="Route 53", zone="hosted zone", event="Route53", change="ChangeResourceRecordSets", network="VPC"
    )
    traits = Traits(
        guard=Guard.CONTENT,
        atomic=True,
        propagates=True,
        edits_apex=True,
        keeps_signed_zones=True,
        batch_load=(wire.MAX_ELEMENTS, wire.MAX_CHARACTERS),
        creates_zones=True,
        tags_zones=True,
        stores_tokens=True,
        reads_pending=True,
    )

    def desired(self, item: RecordSetItem, domain: str) -> RecordSet:
        """Return the record set that an item asks for: TTL and values, or an alias."""
        return wire.desired_record_set(item, domain)

    def spec_fields(self, record_set: RecordSet) -> JsonObject:
        """Return the TTL, body and options that ask for this record set."""
        return wire.spec_fields(record_set)

    def matches(self, desired: RecordSet, observed: RecordSet) -> bool:
        """Return True if the desired and the observed record set are equivalent, however they are spelled."""
        return wire.matches(desired, observed)

    def digest(self, record_set: RecordSet) -> str:
        """Return a digest of a record set's content that does not depend on its spelling."""
        return wire.digest(record_set)

    def targets(self, record_set: RecordSet) -> Collection[str]:
        """Return the name that an alias points to, which must be created first."""
        alias = alias_of(record_set)
        return () if alias is None else (alias.dns_name,)

    def load(self, record_sets: Iterable[RecordSet]) -> tuple[int, int]:
        """Return the number of ResourceRecord elements and of characters in values."""
        elements = characters = 0
        for record_set in record_sets:
            elements += wire.elements(record_set)
            characters += wire.characters(record_set)
        return elements, characters

    def shown(self, record_set: RecordSet) -> str:
        """Describe a record set's values or alias; with a set identifier, also its routing policy and health check."""
        if not record_set.key.set_identifier:
            return _content(record_set)
        routing = wire.routing_of(record_set)
        policy = record_set.foreign if routing is None else str(routing)
        check = f"healthCheckID {routing.health_check}" if routing is not None and routing.health_check else ""
        return ", ".join(filter(None, (policy, _content(record_set), check)))

    def clash(self, one: RecordSet, other: RecordSet) -> str:
        """Return why Route 53 does not allow both record sets at one name, or ""."""
        return wire.clash(one, other)

    def only_standbys(self, members: Sequence[RecordSet]) -> str:
        """Return a warning if all weights are 0, or if a Secondary has no Primary."""
        return only_standbys(members)

    def advice(self, record_set: RecordSet) -> Iterable[str]:
        """Return a warning for a Primary alias that always counts as healthy."""
        alias = alias_of(record_set)
        is_unchecked = alias is not None and not alias.evaluate_target_health and is_primary_without_check(record_set)
        return (NEVER_FAILS_OVER,) if is_unchecked else ()

    def policy(self, parameters: JsonObject) -> ZonePolicy:
        """Read the parameters of a ZoneClass."""
        read = parsed(ZoneClassParameters, parameters)
        if read.vpcs and read.zone_type != "Private":
            raise InvalidPayloadError("vpcs may be set only when zoneType is Private")
        vpcs: dict[str, ClassVpc] = {}
        for vpc in read.vpcs or ():
            vpcs.setdefault(vpc.id, vpc)
        return ZonePolicy(
            creates=read.zone_creation_policy == "Create",
            deletes=read.zone_deletion_policy == "Delete",
            twins=read.same_name_zone_policy == "Allow",
            tags=read.tags,
            private=read.zone_type == "Private",
            networks=tuple(Network(vpc.id, vpc.region) for vpc in vpcs.values() if vpc.association == "Associate"),
            authorized=tuple(Network(vpc.id, vpc.region) for vpc in vpcs.values() if vpc.association == "Authorize"),
            signing_key=read.dnssec.kms_key_arn if read.dnssec else "",
        )

    def adopted_zone(self, payload: JsonObject) -> str:
        """Return the id of the hosted zone that a Zone adopts."""
        try:
            return ZoneAdoption.model_validate(payload).hosted_zone_id
        except ValidationError:
            raise InvalidPayloadError("hostedZoneId must be a hosted zone id such as Z123ABC") from None

    def adoption(self, payload: JsonObject) -> Adoption:
        """Read `RecordSet.spec.adoption`."""
        read = parsed(RecordSetAdoption, payload)
        return Adoption(read.enabled, creates_missing=read.when_missing == "Create")

    def zone_data(self, zone: ProviderZone) -> JsonObject:
        """Return the hosted zone's id, and the VPCs of a private one."""
        data: JsonObject = {"hostedZoneID": zone.id}
        if zone.networks:
            data["vpcs"] = [{"id": vpc.id, "region": vpc.region} for vpc in sorted(zone.networks)]
        return data

    def association_command(self, zone_id: str, network: Network) -> str:
        """Return the AWS CLI command with which the owner of a VPC associates it."""
        vpc = f"VPCRegion={network.region},VPCId={network.id}"
        return f"aws route53 associate-vpc-with-hosted-zone --hosted-zone-id {zone_id} --vpc {vpc}"


def _content(record_set: RecordSet) -> str:
    alias = alias_of(record_set)
    if alias is None:
        return ", ".join(record_set.values)
    evaluates = str(alias.evaluate_target_health).lower()
    return f"alias of {alias.dns_name}, hostedZoneID {alias.hosted_zone_id}, evaluateTargetHealth {evaluates}"


ROUTE53 = Route53Dialect()
