"""The state of a translation that is in progress."""

from dataclasses import dataclass, field

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns.flags import Given
from kubectl_dns.commands.migrate.external_dns.installation import Installation
from kubectl_dns.commands.migrate.external_dns.notes import Note, Option, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.shapes import merged, nested
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.meta import ObjectKey


@dataclass(slots=True)
class Draft:
    """One installation of ExternalDNS and the pipeline that is being built from it."""

    installation: Installation
    request: Request
    name: str
    """The pipeline's name."""
    home: str
    """The namespace of the pipeline's Zones and Secret."""
    release_namespace: str
    """The namespace that dnsapi runs in."""
    scope: str = ""
    """`DEPLOYMENT:` if the call has several. It limits an option to this one."""
    given: dict[str, Given] = field(default_factory=dict)
    """All flags, also those without effect."""
    refused: set[str] = field(default_factory=set)
    """The flags whose values are not usable. The translation goes on without them, to find what else is missing."""
    is_read: bool = False
    """True if enough is known to translate all flags."""
    flags: dict[str, Given] = field(default_factory=dict)
    """The flags that have an effect."""
    spec: Document = field(default_factory=dict)
    values: Document = field(default_factory=dict)
    """The values for dnsapi's chart."""
    notes: list[Note] = field(default_factory=list)
    rights: list[Step] = field(default_factory=list)
    steps: list[Step] = field(default_factory=list)
    """What must be done before the pipeline is applied."""
    may_have_parent: bool = False
    """True if an id or a name chooses the zones, so that they may lie above the domain filter."""
    needs_cluster_name: bool = False
    """True if its Zones are rebuildable, and the cluster is not known to have a name."""

    @property
    def key(self) -> ObjectKey:
        """The pipeline's key. A ClusterDNSProvider has no namespace."""
        return ObjectKey("", self.name)

    def get_values(self, flag: str) -> list[str]:
        """Return the values of a flag."""
        return list(self.flags[flag].values) if flag in self.flags else []

    def get_value(self, flag: str) -> str:
        """Return the value of a flag, or ""."""
        return next(iter(self.get_values(flag)), "")

    def put(self, path: str, value: object) -> None:
        """Set a field of the pipeline (`spec.…`) or a chart value. An empty value sets nothing."""
        if value and path.startswith("spec."):
            self.spec = merged(self.spec, nested(path.removeprefix("spec."), value))
        elif value:
            self.values = merged(self.values, nested(path, value))

    def note(self, outcome: SettingOutcome, subject: str, text: str, *options: Option) -> None:
        """Add a line to the report."""
        self.notes.append(Note(outcome, subject, text, options))

    def revise(self, flag: str, outcome: SettingOutcome, text: str, *options: Option) -> None:
        """Replace the migration report's line about a flag, unless the flag table has refused that flag."""
        if flag in self.refused:
            return
        subject = self.flags[flag].subject if flag in self.flags else f"--{flag}"
        self.notes = [note for note in self.notes if note.subject != subject]
        self.note(outcome, subject, text, *options)

    def has(self, outcome: SettingOutcome) -> bool:
        """Return True if any line of the migration report has this outcome, such as REFUSED."""
        return any(note.outcome is outcome for note in self.notes)

    @property
    def lacks_only_options(self) -> bool:
        """True if the migration refuses nothing, or if more command-line options would resolve every refusal.

        With several deployments, `--name` and `--chart` do not count: they cannot be limited to one deployment.
        """
        refusals = [note.options for note in self.notes if note.outcome is SettingOutcome.REFUSED]
        for options in refusals:
            if not options:
                return False
            if self.scope and any(option.name in {"--name", "--chart"} for option in options):
                return False
        return True
