"""What `init` says about the Zone's rules: who may publish which names, and where two teams meet."""

from collections.abc import Iterator, Sequence

from kubectl_dns.commands.init import owned_names, teams
from kubectl_dns.commands.init.owned_names import ALL_NAMES, CHALLENGE, WILDCARD
from kubectl_dns.objects.zone_rules import join_exceptions
from kubectl_dns.readers.target import ImportOwner
from kubectl_dns.shared.accounts.model import ZoneRequest
from kubectl_dns.terminal import manual
from libdnsapi.dns.names import APEX, fqdn


def describe_publishers(request: ZoneRequest) -> Iterator[str]:
    """Yield who may publish which names."""
    admits_teams = request.owners or request.subdomains or request.admits_all_namespaces
    if request.follows:
        yield f"It gets a copy of each record that Zone {request.follows} has published. Teams change nothing."
        if not admits_teams:
            yield (
                "To let teams replace their copies, such as those of aliases, give it the leader's options for teams: "
                "--owner, --subdomains or --all-namespaces."
            )
    elif not admits_teams:
        yield f"Only {request.namespace} may publish. To admit teams, add --owner NAMESPACE or --all-namespaces."

    if request.subdomains:
        yield from _describe_subdomains(request, request.subdomains)
    yield from _describe_owners(request)

    if request.admits_all_namespaces:
        yield from _describe_open_rule(request)


def _describe_open_rule(request: ZoneRequest) -> Iterator[str]:
    yield "Every namespace may publish A, AAAA and CNAME, but no apex, wildcard or name with an underscore."
    if any(name != ALL_NAMES for team in request.owners for name in team.patterns):
        yield "The names of --owner are excepted from that."
    for team in request.owners:
        if ALL_NAMES in team.patterns:
            yield f"WARNING: ** reserves no name, so every namespace can take a host name before {team.namespace}."
    page = manual.page("how-to/quotas.md")
    yield f"No quota limits a team, so one can fill the zone. Add spec.quotas, disposable for previews: see {page}."


def _describe_subdomains(request: ZoneRequest, parent: str) -> Iterator[str]:
    yield (
        f"Each namespace with the label {teams.name_label(request.domain)}=true may publish at and below "
        f"NAMESPACE.{fqdn(parent, request.domain)}. Whoever may create or label a namespace chooses its "
        f"names. To limit each team, add spec.quotas: see {manual.page('how-to/quotas.md')}."
    )
    if parent == APEX:
        yield "WARNING: a namespace called www or mail gets that name, so use @ only in a zone that is just for teams."

    # `init` reads neither the cluster nor the provider, so the Zone's status has to warn of existing records.
    subdomains = owned_names.spell_names_below(parent)
    reserved = owned_names.list_reserved(request.owners)
    if owned_names.select_narrower(reserved, subdomains):
        yield "The names of --owner that are more specific are excepted from that."
    for team in request.owners:
        if any(_shares_subdomains(name, team, reserved, subdomains) for name in team.patterns):
            yield f"WARNING: {team.namespace} can also publish in every team's subdomain."


def _shares_subdomains(name: str, team: ImportOwner, reserved: Sequence[str], subdomains: str) -> bool:
    """Return True if an owner's name reaches into the teams' subdomains, and is too broad to be excepted there."""
    if not owned_names.overlaps(name, subdomains) or owned_names.select_narrower([name], subdomains):
        return False
    exceptions = owned_names.find_exceptions(name, team, reserved)
    return not any(owned_names.includes(other, subdomains) for other in exceptions)


def _describe_owners(request: ZoneRequest) -> Iterator[str]:
    reserved = owned_names.list_reserved(request.owners)
    first_owners: dict[str, str] = {}
    for team in request.owners:
        names = [_describe_name(name, team, reserved, request.domain) for name in team.patterns]
        yield f"The namespace {team.namespace} may publish {', '.join(names)}."
        if any(_decides_certificates(name, team, reserved) for name in team.patterns):
            yield f"WARNING: with these names, {team.namespace} can get certificates for {request.domain} itself."
        for name in team.patterns:
            first = first_owners.setdefault(name, team.namespace)
            if first != team.namespace:
                shared = _spell_name(name, request.domain)
                yield f"WARNING: {first} and {team.namespace} share {shared}. A name belongs to the first that asks."


def _describe_name(name: str, team: ImportOwner, reserved: Sequence[str], domain: str) -> str:
    exceptions = []
    for other in owned_names.find_exceptions(name, team, reserved):
        exceptions.append(_spell_name(other, domain))
        if owned_names.is_challenge(other):
            exceptions.append(fqdn(other.replace(CHALLENGE, WILDCARD, count=1), domain))
    spelled = _spell_name(name, domain)
    return f"{spelled} (except {join_exceptions(exceptions)})" if exceptions else spelled


def _spell_name(name: str, domain: str) -> str:
    """Return a name of --owner in words that tell a wildcard record from all names below its parent."""
    if name == ALL_NAMES:
        return f"all names of {domain}"
    if name == WILDCARD:
        return f"the wildcard record {fqdn(name, domain)}"
    if name.startswith("*."):
        return f"all names below {fqdn(name.removeprefix('*.'), domain)}"
    return fqdn(name, domain)


def _decides_certificates(name: str, team: ImportOwner, reserved: Sequence[str]) -> bool:
    """Return True if a team keeps a record name at which a CA checks who controls the whole domain."""
    exceptions = owned_names.find_exceptions(name, team, reserved)
    # The wildcard record answers for the challenge while that has no record of its own.
    for checked in (APEX, CHALLENGE, WILDCARD):
        is_excepted = any(owned_names.includes(other, checked) for other in exceptions)
        if owned_names.includes(name, checked) and not is_excepted:
            return True
    return False
