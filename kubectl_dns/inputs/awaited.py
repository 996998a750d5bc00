"""Resolves the arguments of `kubectl dns wait` to RecordSets, which may not exist yet or any more."""

import functools
from collections.abc import Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.inputs import typed_names
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import ZoneKey, named
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, CommandError, RequestError


def endpoint(text: str, namespace: str) -> ZoneKey | None:
    """Return the DNSEndpoint of dnsendpoint/[NAMESPACE/]NAME, or None for any other argument."""
    kind, _, rest = text.partition("/")
    return (
        named(rest, namespace) if rest and kind.lower().partition(".")[0] in {"dnsendpoint", "dnsendpoints"} else None
    )


def check_kind(cluster: Cluster, text: str, namespace: str) -> None:
    """Refuse an argument such as ingress/NAME, unless it is NAMESPACE/NAME of a namespace that the user can use."""
    before, _, rest = text.partition("/")
    if not rest or before == namespace or typed_names.without_kind("recordsets", text) != text:
        return
    from kubectl_dns.objects import source_kinds  # noqa: PLC0415 — slow imports that other arguments do not need

    kind = next((one for one in source_kinds.KINDS if one.is_called(before)), None)
    if kind is None or ("/" not in rest and _has_namespace(cluster, before, rest)):
        return
    namespace, name = named(rest, namespace)
    typed = f"{before}/{name}"
    hints = [f"Write its full DNS names: {spell_dns('wait', 'NAME...', namespace=namespace)}"]
    hints += [f"To see them: {spell_dns('explain', typed, namespace=namespace)}"]
    if kind is source_kinds.CERTIFICATE:
        command = spell_kubectl("wait", "--for=condition=Ready", typed, "--namespace", namespace)
        hints = [f"To wait until it is issued: {command}"]
    other = f"For a RecordSet in a namespace called {before}, write rset/{typed}."
    raise CommandError(f"wait takes RecordSets and DNSEndpoints, but no {kind.name}", *hints, other)


def _has_namespace(cluster: Cluster, namespace: str, name: str) -> bool:
    """Return False if a namespace is missing, or if the user may not read a RecordSet in it."""
    try:
        if cluster.find("recordsets", (namespace, name)):
            return True
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return False
    try:
        cluster.get("namespaces", namespace, "", "v1")
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return error.status == FORBIDDEN
    return True


def of_names(
    cluster: Cluster, names: Sequence[str], namespace: str, goal: str, meant: dict[str, list[ZoneKey]]
) -> list[ZoneKey]:
    """Return the RecordSets to wait for. `meant` caches resolved names, so each keeps its RecordSets."""
    listing = functools.cache(functools.partial(typed_names.records_in, cluster))
    absent = {}
    for name in (name for name in names if name not in meant):
        key, fitting = typed_names.record_sets(cluster, name, namespace, listing)
        if goal == "gone" and key[1] == typed_names.dns_name(key[1]):
            fitting = _leaving(name, fitting)
        if fitting:
            meant[name] = [one.owner for one in fitting]
            output.say(f"{name} is the DNS name of {', '.join('/'.join(one) for one in meant[name])}.")
        elif goal == "gone" or cluster.find("recordsets", key):
            meant[name] = [key]
        else:
            absent[name] = [key]
    return [key for name in names for key in meant.get(name) or absent[name]]


def _leaving(name: str, fitting: Sequence[ClaimedRecord]) -> list[ClaimedRecord]:
    """Return the RecordSets that are being deleted. Others with the same DNS name may stay, and are not waited for."""
    if staying := ["/".join(one.owner) for one in fitting if not one.deleted]:
        output.say(
            f"Skipped, because they are not being deleted: {', '.join(staying)}. To wait for all, write {name}. with "
            "a dot."
        )
    return [one for one in fitting if one.deleted]
