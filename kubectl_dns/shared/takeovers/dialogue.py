"""The dialogue of takeovers and switches: a person confirms rows by answers or by codes, and then sees the rest."""

from abc import ABC, abstractmethod
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.shared.takeovers import folding, lines, questions
from kubectl_dns.shared.takeovers.codes import Codes
from kubectl_dns.shared.takeovers.takeovers import Takeover
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import ExitCode

MOST_ROUNDS = 5
"""A rebuild needs one for zones, one for their records and one for followers. Teams must not keep it from ending."""
LEFT_OUT_SHOWN = 10
OLD_VALUES_SHOWN = 10
NEW_ROWS = "These rows are new, or have changed since the list:"


class Outcome(NamedTuple):
    """The result of taking rows over, and the list afterwards. `rest` is None if it was not read again."""

    code: ExitCode
    rest: Sequence[Takeover] | None = None


@dataclass
class Dialogue(ABC):
    """A command adds how it takes rows over. `namespace` is "" for all."""

    cluster: Cluster
    namespace: str
    patience: float
    replaces: bool
    """True with --replace-other-types."""
    everything: bool
    """True with --all."""

    @abstractmethod
    def carry_out(self, chosen: Sequence[Takeover], *, was_asked: bool) -> Outcome:
        """Take over those rows that are still as shown. A prompt may have been open for hours."""

    @abstractmethod
    def spell_command(self, code: str = "") -> str:
        """Return the running command, with this --confirm."""

    def list_turns(self) -> list[str]:
        """Return the tokens of the switches that wait for the confirmation."""
        return []

    def make_codes(self, listed: Sequence[Takeover]) -> Codes:
        """Return the codes of a list."""
        return Codes(listed, self.list_turns(), self.replaces)

    def show(self, listed: Sequence[Takeover]) -> None:
        """Print a list."""
        for text in lines.describe_list(listed, everything=self.everything):
            output.line(text)

    def ask(self, listed: Sequence[Takeover]) -> ExitCode:
        """Ask about a list that was shown, and then about the rows that have appeared or changed since."""
        code = ExitCode.DONE
        seen: set[Takeover] = set()
        left = news = listed
        for number in range(MOST_ROUNDS):
            if number:
                output.say(NEW_ROWS)
                self.show(news)
            seen.update(news)
            chosen = questions.choose_rows(news, switches=not number and bool(self.list_turns()))
            if chosen is None and not number:
                output.say(lines.describe_no_change(listed))
                return ExitCode.NO
            if chosen is None:
                break

            outcome = self.carry_out(chosen, was_asked=True)
            code = max(code, outcome.code)
            left = _drop(left if outcome.rest is None else outcome.rest, chosen)
            news = _drop(left, seen)
            if not news:
                break
        if left:
            purpose = "To confirm them" if any(takeover.harm for takeover in left) else "If they are yours"
            _say_left_out(left, f"{purpose}, run: {self.spell_command()}")
        return max(code, ExitCode.NO if left else ExitCode.DONE)

    def confirm(self, typed: Collection[str], listed: Sequence[Takeover]) -> ExitCode:
        """Take over what the codes of an earlier list stand for."""
        coverage = self.make_codes(listed).cover(typed)
        for unknown in coverage.unknown:
            output.say(f"The code {unknown} confirms nothing: it is mistyped, used, or its rows have changed.")
        lacks_switch = bool(self.list_turns()) and not coverage.has_list_code
        if lacks_switch or not (coverage.rows or coverage.has_list_code):
            step = f"To get the present codes, run: {self.spell_command()} --dry-run"
            output.say(f"{lines.describe_no_change(listed)} {step}")
            return ExitCode.NO

        outcome = self.carry_out(coverage.rows, was_asked=False)
        code = max(outcome.code, ExitCode.NO if coverage.unknown else ExitCode.DONE)
        left = _drop(listed if outcome.rest is None else outcome.rest, coverage.rows)
        has_news = bool(_drop(left, listed))
        if not left or not (has_news or coverage.has_list_code):
            return code  # who names single rows does not ask for the others

        _say_left_out(left, "This is what remains:")
        self.show(left)
        self.say_how(left)
        # No list's code covers a doubtful row, so such a row does not make it fail.
        has_failed = has_news or any(not takeover.is_doubtful for takeover in left)
        return max(code, ExitCode.NO if has_failed else ExitCode.DONE)

    def say_how(self, listed: Sequence[Takeover], *, even_if_empty: bool = False) -> None:
        """Name the codes that confirm a list without a terminal.

        Only that of the whole list is in a command, where scripts look for it. `even_if_empty`: also if it has no row.
        """
        codes = self.make_codes(listed)
        folded = folding.fold_takeovers(listed)
        self._say_partial_codes(codes, folded)
        if listed:
            self._say_row_codes(folded)
        if codes.ordinary or even_if_empty:
            self._say_command(codes, folded)
        if any(takeover.harm for takeover in listed) and not codes.turns:
            output.say(f"To allow a new record, put its row's code into: {self.spell_command('CODE')}")

    def _say_partial_codes(self, codes: Codes, folded: folding.Folded) -> None:
        """Name the codes that confirm less than the whole list."""
        folded_rows = folded.folded_rows
        is_partly_folded = 0 < len(folded_rows) < len(codes.ordinary)
        if len(folded.groups) > 1:
            if is_partly_folded:
                what = f"the {len(folded_rows)} folded rows alone{_name_old_values(folded_rows, [])}"
                output.say(f"The code for {what}: {codes.spell(folded_rows)}")
            for rows in folded.groups:
                output.say(f"The code for {lines.name_group(rows)}: {codes.spell_group(rows)}")
        elif is_partly_folded:
            output.say(f"The code for {lines.name_group(folded_rows)}: {codes.spell(folded_rows)}")

        switches_with_rows = bool(codes.turns) and bool(codes.ordinary)
        # A switch without its folded rows is rarely meant, so that code needs --all.
        shows_bare_switch = self.everything or not folded_rows
        if switches_with_rows and shows_bare_switch:
            output.say(f"The code for the switch alone: {codes.spell([])}")

    def _say_row_codes(self, folded: folding.Folded) -> None:
        has_long_fold = any(len(rows) >= folding.SEVERAL for rows in folded.folds.values())
        hides_rows = has_long_fold and not self.everything
        unfold = " --all shows each row." if hides_rows else ""
        output.say(f"A row's code confirms that row, and you can give several codes.{unfold}")

    def _say_command(self, codes: Codes, folded: folding.Folded) -> None:
        """Print the command that confirms the whole list, except its doubtful rows."""
        existing = sum(not takeover.harm for takeover in codes.listed)
        what = f"take over {len(codes.ordinary)} of {existing} as listed"
        if codes.turns:
            what = f"activate this cluster and {what}" if existing else "activate this cluster"

        if lines.list_old_values(codes.ordinary):
            output.say(questions.WARNING)
        single = [takeover for takeover in folded.others if not takeover.is_doubtful]
        output.say(f"To {what}{_name_old_values(folded.folded_rows, single)}, run")
        output.say(f"  {self.spell_command(codes.spell(codes.ordinary))}")


def _name_old_values(folded_rows: Sequence[Takeover], single: Sequence[Takeover]) -> str:
    """Return the clause for a code that covers several old values, or "". Those of folds are never cut."""
    values = lines.list_old_values([*folded_rows, *single])
    if len(values) <= 1:
        return ""
    most = len(lines.list_old_values(folded_rows)) + OLD_VALUES_SHOWN
    shown = values[:most]
    if len(values) > most:
        shown.append(f"and {len(values) - most} more in the list above")
    return f", replacing {len(values)} different old values ({'; '.join(shown)})"


def _drop(listed: Sequence[Takeover], dropped: Collection[Takeover]) -> list[Takeover]:
    codes = {takeover.code for takeover in dropped}
    return [takeover for takeover in listed if takeover.code not in codes]


def _say_left_out(left: Sequence[Takeover], next_step: str) -> None:
    names = folding.name_some([f"{takeover.name} {takeover.title}" for takeover in left], LEFT_OUT_SHOWN)
    output.say(f"Left out {len(left)}, unchanged at the provider: {names}. {next_step}")
