"""Asks name servers whether a published record resolves, for `wait --for resolvable`."""

from collections.abc import Sequence
from dataclasses import replace

from kubectl_dns.commands.wait.poll import Poll
from kubectl_dns.objects import grants, reading, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.diagnosis import dns_queries
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.states import State

_NOT_QUERIED = "DNS was not queried, because the Zone is private; give a resolver in its networks with --name-server"


def resolve(poll: Poll, record: ClaimedRecord) -> tuple[State, str]:
    """Return Live if DNS gives a record's values, and a CNAME leads to an address. Otherwise return Pending."""
    zone = _find_zone(poll, record)
    is_private = zone_facts.is_private(zone)
    if is_private and not poll.servers:
        return _trust_status(record, _NOT_QUERIED)
    if zone_facts.hides_name_servers(zone) and not poll.servers:
        message = f"the provider of Zone {record.zone} reports no name servers"
        raise CommandError(message, "Name one with --name-server, or wait --for programmed.")

    servers = poll.servers or zone_facts.name_servers(zone)
    if record.alias and not record.is_published:
        record = _expect_cname(record, servers, is_private=is_private)
    step = dns_queries.step(record, [dns_queries.ask(server, record, recursive=is_private) for server in servers])
    if step.result not in {ExplanationResult.OK, ExplanationResult.INFO}:
        problem = f"; it has the problem {record.problem}" if record.problem else ""
        return State.PENDING, step.message + problem

    remark = "" if step.result is ExplanationResult.OK else step.message
    if record.type != "CNAME":
        return State.LIVE, remark
    target = dns_queries.follow_cname(record, poll.places(record.owner.namespace), poll.servers, is_private=is_private)
    if target is None:
        return _trust_status(record, remark)
    if target.stops:
        # This is not final: the target may come with the same apply, and reach the name servers later.
        return State.PENDING, f"{target.reason}: {target.message}"
    return State.LIVE, remark


def _expect_cname(alias: ClaimedRecord, servers: Sequence[str], *, is_private: bool) -> ClaimedRecord:
    """Return the CNAME to an alias's target, if somebody else's record answers in that form. Else return the alias."""
    heard = dns_queries.look_up(servers, alias.name, alias.type, recursive=is_private)
    if heard is None or heard.type != "CNAME":
        return alias
    return replace(alias, type="CNAME", values=(alias.target,))


def _trust_status(record: ClaimedRecord, remark: str) -> tuple[State, str]:
    """Let the controller's warning decide about a target for which no name server was heard."""
    if record.problem == WarningReason.DANGLING_TARGET:
        return State.PENDING, f"{record.problem}: it points to {record.target}, which gives no answer"
    return State.LIVE, remark


def _find_zone(poll: Poll, record: ClaimedRecord) -> Zone | None:
    """Return the Zone, or what a team knows of it. Raises RequestError if nothing says where to ask."""
    if zone := poll.zone(record.zone):
        return zone
    for place in poll.places(record.owner.namespace):
        if place.zone == record.zone and place.grant and (place.name_servers or place.private):
            return grants.as_zone(place.grant)
    return None if poll.servers else reading.get_object(poll.cluster, Zone, record.zone)
