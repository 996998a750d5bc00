"""Lists and takes over zones and records: all of `take-over`, and in a restore what the backup does not prove."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field

from kubectl_dns.client.patience import with_patience
from kubectl_dns.objects import active_passive, reading
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.diagnosis.view import read_view
from kubectl_dns.shared.takeovers import confirming, folding, old_values, over_quota, survey
from kubectl_dns.shared.takeovers.dialogue import Dialogue, Outcome
from kubectl_dns.shared.takeovers.folding import Note
from kubectl_dns.shared.takeovers.scope import EVERYTHING, Scope
from kubectl_dns.shared.takeovers.survey import Survey
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION

STILL_OWNED = (
    "If another cluster publishes into this zone, it keeps owning an equal record, and can delete it. In that case, "
    f"annotate its RecordSets with {DELETION_POLICY_ANNOTATION}=Retain."
)


@dataclass
class TakeoverDialogue(Dialogue):
    """Takes over zones and records. The records of a zone can be listed only after the zone is taken over."""

    scope: Scope = EVERYTHING
    has_warned: bool = False
    told: set[Note] = field(default_factory=set)
    """The warnings about old values that were printed."""

    def compare_refusals(self) -> ExitCode:
        """Have the Zones read again whose quotas refuse RecordSets."""
        patient = with_patience(self.cluster, self.patience)
        return over_quota.compare_zones_with_refusals(patient, self.namespace, self.scope, self.patience)

    def confirm_codes(self, codes: Collection[str]) -> ExitCode:
        """Show and take over what the codes stand for."""
        surveyed = self.look(codes)
        coverage = self.make_codes(surveyed.listed).cover(codes)
        self.show(coverage.rows)
        self.warn_of_old_owner(surveyed, is_list=coverage.has_list_code)
        over_quota.tell_of_refusals(surveyed.quotas, is_fresh=True)
        if coverage.rows and not coverage.has_list_code:
            # Who names single rows does not ask for the other names.
            code = self.show_staying(surveyed.keep_staying_at(coverage.rows))
        elif surveyed.quotas.pending or surveyed.quotas.blocked:
            code = self.show_obstacles(surveyed)
        else:
            code = self.show_staying(surveyed)
        return max(code, self.confirm(codes, surveyed.listed))

    def show_survey(
        self, surveyed: Survey, listed: Sequence[Takeover], known: Collection[ObjectKey] = (), *, is_fresh: bool
    ) -> ExitCode:
        """Print these rows of a survey, its warnings, and its obstacles except those of the `known` Zones."""
        self.show(listed)
        self.warn_of_old_owner(surveyed)
        over_quota.tell_of_refusals(surveyed.quotas, is_fresh=is_fresh)
        return self.show_obstacles(surveyed, known)

    def advise_on_roles(self) -> None:
        """Name the left-over records of a rebuild, and the Zones that another cluster publishes."""
        listed = reading.list_objects(self.cluster, Zone, self.namespace)
        zones = [zone for zone in listed if self.scope.has_zone(zone.key)]
        if left_over := active_passive.describe_left_overs(active_passive.count_left_overs(zones)):
            output.say(left_over)

        roles = []
        for zone in zones:
            if active_passive.is_activating_itself(zone):
                output.say(active_passive.explain_passive(zone))
            else:
                roles.append(zone.status.active_passive)
        if any(role is not None and role.token is not None for role in roles):
            activate = spell_dns("activate", namespace=self.namespace)
            output.say(f"Some Zones are not active here. To publish them from this cluster, run: {activate}")

    def show(self, listed: Sequence[Takeover]) -> None:
        """Print a list, and warn once of each record that keeps a value which the list replaces."""
        super().show(listed)
        if not any(map(folding.describe_old_value, _select_records(listed))):
            return
        view = read_view(with_patience(self.cluster, self.patience), self.namespace, None)
        notes = [note for note in old_values.list_warnings(view, self.namespace, listed) if note not in self.told]
        self.told.update(notes)
        for text in folding.fold_notes(notes, everything=self.everything):
            output.say(text)

    def look(self, typed: Collection[str] = ()) -> Survey:
        """Return the present list. With `typed` codes, wait only until all their rows are in it."""

        def has_all(found: Survey) -> bool:
            return bool(typed) and not found.quotas.pending and self.make_codes(found.listed).cover(typed).is_exact

        return survey.await_survey(
            self.cluster, self.namespace, self.patience, has_all, replaces=self.replaces, scope=self.scope
        )

    def carry_out(self, chosen: Sequence[Takeover], *, was_asked: bool) -> Outcome:
        """Take over those rows that are still as shown. A prompt may have been open for hours."""
        now = self.look([takeover.code for takeover in chosen])
        present = {takeover.code for takeover in now.listed}
        same = [takeover for takeover in chosen if takeover.code in present]
        changed = [takeover for takeover in chosen if takeover.code not in present]
        code = self._take_over(same)

        # A zone that is taken over shows its records, and a RecordSet that enters gets copies at followers.
        reveals_more = any(takeover.owner is None or takeover.is_over_quota for takeover in chosen)
        needs_new_list = was_asked or reveals_more or bool(changed)
        if not needs_new_list:
            return Outcome(code)

        after = self.look()
        code = max(code, _report_vanished(changed, after))
        self.warn_of_old_owner(after)
        code = max(code, self.show_obstacles(after))
        return Outcome(code, after.listed)

    def _take_over(self, rows: Sequence[Takeover]) -> ExitCode:
        """Confirm rows, and wait for them and for their copies at followers."""
        code = ExitCode.DONE
        if rows:
            code = confirming.take_over(self.cluster, self.namespace, rows, self.patience)
        return max(code, over_quota.await_copies(self.cluster, self.namespace, rows, self.patience))

    def warn_of_old_owner(self, found: Survey, *, is_list: bool = True) -> None:
        """Say once that a takeover does not end another cluster's ownership, unless the Zone has roles.

        Most zones show no sign of another cluster. Their note goes with the list, and not with single rows from it.
        """
        records = [takeover for takeover in found.listed if takeover.owner and takeover.found]
        without_roles = {takeover.zone for takeover in records} - found.with_roles
        if self.has_warned or not without_roles:
            return
        self.has_warned = True
        # An overwritten record is no longer the other cluster's, so only an equal one needs the warning.
        with_equal_records = {takeover.zone for takeover in records if not takeover.wanted}
        if is_list and (with_equal_records & without_roles) - found.superseded.keys():
            output.say(STILL_OWNED)
        for key in sorted(without_roles & found.superseded.keys()):
            output.say(
                f"warning: In Zone {key}, a takeover takes traffic from another cluster. {found.superseded[key]}"
            )

    def show_staying(self, found: Survey) -> ExitCode:
        """Print the records of other types that stay. They keep a RecordSet out, or lead some clients elsewhere."""
        for key, notes in sorted(found.staying.items()):
            output.line(f"Zone {key}: records of other types stay")
            for text in folding.fold_notes(notes, everything=self.everything):
                output.line(f"  {text}")
        return ExitCode.NO if found.staying else ExitCode.DONE

    def show_obstacles(self, found: Survey, known: Collection[ObjectKey] = ()) -> ExitCode:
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
        return max(self.show_staying(found), blocked, ExitCode.TIMEOUT if late else ExitCode.DONE)


def _select_records(listed: Sequence[Takeover]) -> list[Takeover]:
    return [takeover for takeover in listed if takeover.owner is not None]


def _report_vanished(changed: Sequence[Takeover], after: Survey) -> ExitCode:
    """Name the chosen rows that have left the list. That is a failure only if their Zone has an obstacle."""
    offered = {(takeover.zone, takeover.owner) for takeover in after.listed}
    vanished = [takeover for takeover in changed if (takeover.zone, takeover.owner) not in offered]
    for takeover in vanished:
        outcome = "is not confirmed" if takeover.harm else "is not taken over"
        output.say(f"{takeover.name} {takeover.title} {outcome}: it is no longer in the list.")
    has_obstacle = any(takeover.zone in after.obstacles for takeover in vanished)
    return ExitCode.NO if has_obstacle else ExitCode.DONE
