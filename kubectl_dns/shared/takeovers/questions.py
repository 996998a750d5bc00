"""Shows what can be taken over, and takes over what a person confirms: by an answer, or by the codes of a list."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects.claims import ZoneKey
from kubectl_dns.shared.takeovers import confirming, over_quota, survey, takeovers
from kubectl_dns.shared.takeovers.survey import Survey
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION

INDENT = " " * (takeovers.CODE_DIGITS + 4)
WARNING = "A record that differs is overwritten. Leave out what another cluster, tool or person still uses."
STILL_OWNED = (
    "warning: A cluster that still runs keeps owning an equal record, and can delete it. Before you retire that "
    f"cluster, annotate its RecordSets with {DELETION_POLICY_ANNOTATION}=Retain. Or give the Zone spec.activePassive "
    "in both clusters."
)


def described(one: Takeover) -> Iterator[str]:
    """Yield the lines of one takeover, with all that its code stands for."""
    kind = "exists" if one.owner is None else "differs" if one.wanted or one.removals else "equal"
    yield f"  {one.code}  {kind:<7}  {one.name}  {one.title}  {'/'.join(one.owner or one.zone)}"
    if one.found:
        yield f"{INDENT}provider:  {one.found}"
    if one.wanted:
        yield f"{INDENT}RecordSet: {one.wanted}"
    yield from (f"{INDENT}removes:   {found}" for _, found in one.removals)
    if one.is_over_quota:
        yield f"{INDENT}Its quota is full. The takeover passes, and the record counts afterwards."
    if one.rivals:
        yield f"{INDENT}Needs its own confirmation: also wanted by {', '.join(map('/'.join, one.rivals))}."
    if one.marker_owners:
        owners = ", ".join(map(repr, one.marker_owners))
        yield f"{INDENT}Needs its own confirmation: a marker of ExternalDNS names the owner {owners}."


def show(listed: Sequence[Takeover]) -> None:
    """Print the takeovers of each Zone."""
    for key, of_zone in groupby(listed, lambda one: one.zone):
        rows = list(of_zone)
        output.line(f"Zone {'/'.join(key)}: {len(rows)} to take over")
        for text in (text for one in rows for text in described(one)):
            output.line(text)


def warn_of_old_owner(found: Survey) -> None:
    """Say that a takeover does not end another cluster's ownership, unless the Zone has roles."""
    if any(one.owner and one.found and one.zone not in found.with_roles for one in found.listed):
        output.say(STILL_OWNED)


def show_staying(found: Survey) -> ExitCode:
    """Print the records of other types that stay. They keep a RecordSet out, or lead some clients elsewhere."""
    for key, lines in sorted(found.staying.items()):
        output.line(f"Zone {'/'.join(key)}: records of other types stay")
        for text in lines:
            output.line(f"  {text}")
    return ExitCode.NO if found.staying else ExitCode.DONE


def show_obstacles(found: Survey, known: Collection[ZoneKey] = ()) -> ExitCode:
    """Print what no confirmation can solve, except in the `known` Zones."""
    for key in sorted(found.obstacles.keys() - found.uncompared - set(known)):
        output.line(f"Zone {'/'.join(key)}: no confirmation solves this")
        for text in found.obstacles[key]:
            output.line(f"  {text}")
    for key in (late := sorted(found.uncompared - set(known))):
        output.say(f"Zone {'/'.join(key)} is not fully compared with the provider yet. Run the command again later.")
    if found.listed and not found.sees_all:
        output.say("warning: You may not list all RecordSets, so the list does not show who else wants a name.")
    blocked = ExitCode.NO if found.quotas.blocked else ExitCode.DONE
    return max(show_staying(found), blocked, ExitCode.TIMEOUT if late else ExitCode.DONE)


@dataclass(frozen=True, slots=True)
class Dialogue:
    """The part of a restore in which a person chooses. `namespace` is "" for all."""

    cluster: Cluster
    namespace: str
    patience: float
    replace_other_types: bool = False

    def look(self, codes: Collection[str] = ()) -> Survey:
        """Return the present list. With `codes`, wait only until they are all in it."""

        def has_all(found: Survey) -> bool:
            return bool(codes) and not found.quotas.pending and not takeovers.named_by(codes, found.listed)[1]

        return survey.settled(self.cluster, self.namespace, self.patience, has_all, replaces=self.replace_other_types)

    def say_how(self, listed: Sequence[Takeover], **switches: bool) -> None:
        """Name the command that confirms a list without a terminal."""
        if ordinary := sum(not one.is_doubtful for one in listed):
            switches["replace_other_types"] = self.replace_other_types
            command = spell_dns("restore", namespace=self.namespace, confirm=takeovers.code_of_list(listed), **switches)
            output.say(f"{WARNING} To take over {ordinary} of {len(listed)} as listed, run")
            output.say(f"  {command}")
        if listed:
            output.say("To take over single ones, give --confirm once for each, with the code at the start of its row.")

    def ask(self, listed: Sequence[Takeover]) -> ExitCode:
        """Ask about a list that was shown. The records of a zone can be listed only after the zone is taken over."""
        code, seen = ExitCode.DONE, set[str]()
        while listed:
            seen.update(one.code for one in listed)
            chosen = self._answers(listed)
            code = max(code, ExitCode.DONE if len(chosen) == len(listed) else ExitCode.NO)
            if not chosen:
                output.say("Nothing more was taken over." if len(seen) > len(listed) else "Nothing was taken over.")
                break
            code = max(code, self._take_over(chosen))
            listed, late = self._show_news(seen)
            code = max(code, late)
        return code

    def confirm(self, codes: Collection[str], listed: Sequence[Takeover]) -> ExitCode:
        """Take over what the codes of an earlier list stand for."""
        chosen, unknown = takeovers.named_by(codes, listed)
        for each in unknown:
            output.say(f"The code {each} confirms nothing: it is mistyped, used, or its list has changed.")
        if unknown:
            output.say("To see the present list, use --dry-run, with the same --namespace and --replace-other-types.")
        code = self._take_over(chosen) if chosen else ExitCode.DONE
        # A zone that is taken over shows its records, and a RecordSet that enters gets copies at followers.
        if any(one.owner is None or one.is_over_quota for one in chosen):
            news, late = self._show_news({one.code for one in listed})
            self.say_how(news)
            code = max(code, late, ExitCode.NO if news else ExitCode.DONE)
        return max(code, ExitCode.NO if unknown else ExitCode.DONE)

    def _answers(self, listed: Sequence[Takeover]) -> list[Takeover]:
        ordinary, single = [one for one in listed if not one.is_doubtful], [one for one in listed if one.is_doubtful]
        others = f", all but the {len(single)} with a confirmation of their own" if single else ""
        output.say(WARNING)
        if ordinary and not click.confirm(f"Take over {len(ordinary)} as listed{others}?", err=True):
            single, ordinary = (list(listed) if click.confirm("Choose one by one?", err=True) else []), []
        return [*ordinary, *filter(is_agreed, single)]

    def _take_over(self, chosen: Sequence[Takeover]) -> ExitCode:
        """Confirm those that are still as shown. The prompt may have been open for hours, and rivals may have come."""
        present = {one.code for one in self.look([one.code for one in chosen]).listed}
        for one in (changed := [one for one in chosen if one.code not in present]):
            output.say(f"{one.name} {one.title} is not taken over: {confirming.CHANGED}")
        same = [one for one in chosen if one.code in present]
        code = confirming.take_over(self.cluster, self.namespace, same, self.patience) if same else ExitCode.DONE
        copied = over_quota.await_copies(self.cluster, self.namespace, same, self.patience)
        return max(code, copied, ExitCode.NO if changed else ExitCode.DONE)

    def _show_news(self, seen: Collection[str]) -> tuple[list[Takeover], ExitCode]:
        """Show the whole list again if it has new rows. A code for all of it must cover only what is shown."""
        found = self.look()
        if all(one.code in seen for one in found.listed):
            return [], show_obstacles(found)
        show(found.listed)
        warn_of_old_owner(found)
        return found.listed, show_obstacles(found)


def is_agreed(one: Takeover) -> bool:
    """Show one takeover, and ask about it."""
    for text in described(one):
        output.say(text)
    return click.confirm("Take this one over?", err=True)
