"""Shows what can be taken over, and takes over what a person confirms: by an answer, or by the codes of a list."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

import click

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.shared.takeovers import confirming, over_quota, survey, takeovers
from kubectl_dns.shared.takeovers.survey import Survey
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION

INDENT = " " * (takeovers.CODE_DIGITS + 4)
WARNING = "A record that differs is overwritten. Leave out what another cluster, tool or person still uses."
STILL_OWNED = (
    "warning: A cluster that still runs keeps owning an equal record, and can delete it. Before you retire that "
    f"cluster, annotate its RecordSets with {DELETION_POLICY_ANNOTATION}=Retain. Or give the Zone spec.activePassive "
    "in both clusters."
)


def describe_takeover(takeover: Takeover) -> Iterator[str]:
    """Yield the lines of one takeover, with all that its code stands for."""
    if takeover.owner is None:
        kind = "exists"
    elif takeover.wanted or takeover.removals:
        kind = "differs"
    else:
        kind = "equal"
    yield f"  {takeover.code}  {kind:<7}  {takeover.name}  {takeover.title}  {takeover.owner or takeover.zone}"
    if takeover.found:
        yield f"{INDENT}provider:  {takeover.found}"
    if takeover.wanted:
        yield f"{INDENT}RecordSet: {takeover.wanted}"
    for removal in takeover.removals:
        yield f"{INDENT}removes:   {removal.found}"
    if takeover.is_over_quota:
        yield f"{INDENT}Its quota is full. The takeover passes, and the record counts afterwards."
    if takeover.rivals:
        yield f"{INDENT}Needs its own confirmation: also wanted by {', '.join(map(str, takeover.rivals))}."
    if takeover.marker_owners:
        owners = ", ".join(map(repr, takeover.marker_owners))
        yield f"{INDENT}Needs its own confirmation: a marker of ExternalDNS names the owner {owners}."


def show(listed: Sequence[Takeover]) -> None:
    """Print the takeovers of each Zone."""
    for key, of_zone in groupby(listed, lambda takeover: takeover.zone):
        rows = list(of_zone)
        output.line(f"Zone {key}: {len(rows)} to take over")
        for takeover in rows:
            for text in describe_takeover(takeover):
                output.line(text)


def warn_of_old_owner(found: Survey) -> None:
    """Say that a takeover does not end another cluster's ownership, unless the Zone has roles."""
    if any(takeover.owner and takeover.found and takeover.zone not in found.with_roles for takeover in found.listed):
        output.say(STILL_OWNED)


def show_staying(found: Survey) -> ExitCode:
    """Print the records of other types that stay. They keep a RecordSet out, or lead some clients elsewhere."""
    for key, lines in sorted(found.staying.items()):
        output.line(f"Zone {key}: records of other types stay")
        for text in lines:
            output.line(f"  {text}")
    return ExitCode.NO if found.staying else ExitCode.DONE


def show_obstacles(found: Survey, known: Collection[ObjectKey] = ()) -> ExitCode:
    """Print what no confirmation can solve, except in the `known` Zones."""
    for key in sorted(found.obstacles.keys() - found.uncompared - set(known)):
        output.line(f"Zone {key}: no confirmation solves this")
        for text in found.obstacles[key]:
            output.line(f"  {text}")
    late = sorted(found.uncompared - set(known))
    for key in late:
        output.say(f"Zone {key} is not fully compared with the provider yet. Run the command again later.")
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
            if not codes or found.quotas.pending:
                return False
            _, unknown = takeovers.named_by(codes, found.listed)
            return not unknown

        return survey.await_survey(
            self.cluster, self.namespace, self.patience, has_all, replaces=self.replace_other_types
        )

    def say_how(self, listed: Sequence[Takeover], **switches: bool) -> None:
        """Name the command that confirms a list without a terminal."""
        if ordinary := sum(not takeover.is_doubtful for takeover in listed):
            switches["replace_other_types"] = self.replace_other_types
            command = spell_dns("restore", namespace=self.namespace, confirm=takeovers.code_of_list(listed), **switches)
            output.say(f"{WARNING} To take over {ordinary} of {len(listed)} as listed, run")
            output.say(f"  {command}")
        if listed:
            output.say("To take over single ones, give --confirm once for each, with the code at the start of its row.")

    def ask(self, listed: Sequence[Takeover]) -> ExitCode:
        """Ask about a list that was shown. The records of a zone can be listed only after the zone is taken over."""
        code = ExitCode.DONE
        seen: set[str] = set()
        while listed:
            seen.update(takeover.code for takeover in listed)
            chosen = self._ask_which(listed)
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
        for typed in unknown:
            output.say(f"The code {typed} confirms nothing: it is mistyped, used, or its list has changed.")
        if unknown:
            output.say("To see the present list, use --dry-run, with the same --namespace and --replace-other-types.")
        code = self._take_over(chosen) if chosen else ExitCode.DONE
        # A zone that is taken over shows its records, and a RecordSet that enters gets copies at followers.
        if any(takeover.owner is None or takeover.is_over_quota for takeover in chosen):
            news, late = self._show_news({takeover.code for takeover in listed})
            self.say_how(news)
            code = max(code, late, ExitCode.NO if news else ExitCode.DONE)
        return max(code, ExitCode.NO if unknown else ExitCode.DONE)

    def _ask_which(self, listed: Sequence[Takeover]) -> list[Takeover]:
        ordinary = [takeover for takeover in listed if not takeover.is_doubtful]
        single = [takeover for takeover in listed if takeover.is_doubtful]
        others = f", all but the {len(single)} with a confirmation of their own" if single else ""
        output.say(WARNING)
        if ordinary and not click.confirm(f"Take over {len(ordinary)} as listed{others}?", err=True):
            return list(filter(is_agreed, listed)) if click.confirm("Choose one by one?", err=True) else []
        return [*ordinary, *filter(is_agreed, single)]

    def _take_over(self, chosen: Sequence[Takeover]) -> ExitCode:
        """Confirm those that are still as shown. The prompt may have been open for hours, and rivals may have come."""
        present = {takeover.code for takeover in self.look([takeover.code for takeover in chosen]).listed}
        changed = [takeover for takeover in chosen if takeover.code not in present]
        for takeover in changed:
            output.say(f"{takeover.name} {takeover.title} is not taken over: {confirming.CHANGED}")
        same = [takeover for takeover in chosen if takeover.code in present]
        code = confirming.take_over(self.cluster, self.namespace, same, self.patience) if same else ExitCode.DONE
        copied = over_quota.await_copies(self.cluster, self.namespace, same, self.patience)
        return max(code, copied, ExitCode.NO if changed else ExitCode.DONE)

    def _show_news(self, seen: Collection[str]) -> tuple[list[Takeover], ExitCode]:
        """Show the whole list again if it has new rows. A code for all of it must cover only what is shown."""
        found = self.look()
        if all(takeover.code in seen for takeover in found.listed):
            return [], show_obstacles(found)
        show(found.listed)
        warn_of_old_owner(found)
        return found.listed, show_obstacles(found)


def is_agreed(takeover: Takeover) -> bool:
    """Show one takeover, and ask about it."""
    for text in describe_takeover(takeover):
        output.say(text)
    return click.confirm("Take this one over?", err=True)
