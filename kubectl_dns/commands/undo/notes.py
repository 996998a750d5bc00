"""What `kubectl dns undo` says beside its manifests."""

from dataclasses import dataclass
from enum import Enum

from kubectl_dns.objects.models import RecordSet


class Remark(Enum):
    """The headings of notes that only inform. Unlike a Step, they do not make an undo incomplete."""

    UNDOES = "This undoes, oldest first:"
    RESTORED = "These get a manifest:"
    PLANNED = "`kubectl dns plan` says about the result:"
    UNTRIED = "You may not make these changes yourself, so they were checked without quotas and admission policies:"
    PAUSED = "The Zone is paused. When everything else is done, run:"
    IN_PAUSE = (
        "Warning: the Zone was paused at that time. A RecordSet that was created and deleted in the pause has left no "
        "trace, and does not come back:"
    )
    EARLIER = "These writes stay. They repaired drift, or were asked for before that time:"
    STRINGS = "If a value of these had several strings, a history from release 0.3.0 has them joined:"
    NOT_LIVE = (
        "Warning: these RecordSets are not live now. The cause may be something that dnsapi did not write, and an undo "
        "does not repair that. Find the cause first:"
    )
    REPEATED = (
        "Warning: the last change of these reversed the one before it. If that was your undo, stop here. Otherwise the "
        "mistake returns:"
    )
    OVERRIDDEN = "Warning: a follower's own RecordSet for this name has changed too. To undo that instead, add:"
    DRIFT_DELETION = "Warning: somebody deleted these at the provider, and dnsapi created them again. Find out why:"
    MANAGED = (
        "A tool maintains these. If the mistake is in Git or in a chart's values, correct it there, or it returns:"
    )
    WAITING = "These need no manifest. A RecordSet with the earlier content exists, but does not have the name yet:"
    DRIFT = "Somebody set this content at the provider, and dnsapi overwrote it. Check it before you apply it:"
    ADOPTED = (
        "These had this content before dnsapi adopted them. To give them up again, apply the manifests, set the "
        "annotation dns.appthrust.io/deletion-policy=Retain, and delete the RecordSets. Outside the Zone's namespace, "
        "the Zone first needs the annotation dns.appthrust.io/allow-retain=true:"
    )
    MOVED = (
        "Warning: another namespace had this content. The manifests edit the present RecordSets. To move a name back, "
        "use `kubectl dns move` or revert the commit:"
    )
    RENAMED = (
        "These get a new object name, because the old one is in use. Rename them in Git or in your chart too, or the "
        "old name conflicts with them when it returns:"
    )
    SPELLING = (
        "In the Zone's own namespace, zoneRef works with and without `namespace`, but cannot change later. If you have "
        "manifests from `keep`, apply them first and run this again. If Git has the other spelling, replace this one:"
    )
    NULLS = (
        "These manifests have `null` values, so that kubectl apply removes added fields. For server-side apply, as "
        "in Flux, delete those lines:"
    )
    FROM_ZONE = "These had the name servers or DS of a child Zone, so their manifests use fromZone:"
    NAME_SERVERS = "Check that these name servers still serve their zone. Otherwise a stranger could create it there:"
    FIXED_DS = "These DS values are fixed, and follow no key. If the RecordSet had rdata.fromZone, write that again:"
    ADOPTS = (
        "These records stayed when their RecordSets were deleted. Their manifests adopt them, so leave out any that "
        "you gave up on purpose. For a team, the Zone's owner then confirms that with `kubectl dns take-over`:"
    )
    DUE = "These records still answer. Their manifests take them back, without labels and annotations:"
    ONLY_WAITING = (
        "You may not read the history of these Zones, so finished deletions, older edits and the last seconds can be "
        "missing:"
    )
    UNMANAGED = (
        "These have no RecordSet any more. Either they were kept, or the history does not have their deletion yet. "
        "Give a name to get its manifest:"
    )


class Step(Enum):
    """The headings of notes about changes that manifests cannot undo. Each tells the user what to do."""

    PASSIVE = "The history here lacks the active cluster's writes. Revert the change in Git, or undo it there:"
    GAP = "The history has a gap, so this undo may be incomplete. Compare with Git or a backup:"
    UNCERTAIN = (
        "The history cannot tell what was wanted for these, because a change waited or was made at the provider. A "
        "manifest has only the last known content. Compare with Git:"
    )
    WITHDRAWN = (
        "The history cannot tell whether a change of these waited at that time, and was then taken back. The result is "
        "what was published. If you wanted that change, take it from Git:"
    )
    VANISHED = (
        "The history cannot tell when these lost their RecordSets, or whether their records still exist. If you kept "
        "them on purpose, ignore this. Otherwise give a name to get its manifest:"
    )
    REFUSED = "These changes would be refused. Correct that before you apply or delete anything:"
    CONFLICT = "These have a conflict that no manifest ends. Find its cause:"
    CARE = "These changes would be accepted, but may not have the result that you want:"
    UNCHECKED = "These changes could not be checked. Ask the Zone's owner to run `kubectl dns plan` with the manifests:"
    NO_ZONE = "The Zone no longer exists. Create it before you apply the manifests:"
    NO_NAMESPACE = "These namespaces are gone or terminating. Create them again with their labels, then apply:"
    UNSEEN = "You may not list the RecordSets of these namespaces. Ask somebody who may to undo their records:"
    NO_LEDGER = (
        "Deletions wait in this Zone. The history does not have them yet, and you may not read the ledger. Apply the "
        "deleted manifests again, or use NAME or --deleted-from:"
    )
    NO_HISTORY = (
        "You may not read the history of these Zones, so only your waiting deletions and each RecordSet's last edit "
        "are undone. For other changes, read the Events, or ask the Zone's owner to run this command:"
    )
    UNKNOWN_EDIT = (
        "The status of these does not have what their last edit replaced. After an edit in the last two minutes, "
        "repeat this command. Otherwise look in Git, or ask the Zone's owner to run it:"
    )
    OLDER_EDIT = "A RecordSet of this name was created or deleted after the last edit. To undo an edit anyway, run:"
    CUT = (
        "Your ZoneGrant lists only the newest deletions in these Zones. Apply the manifests and repeat this command "
        "until none is left, or ask the Zone's owner to run it:"
    )
    HELD = "These deletions are held, so the records still exist:"
    KEEP = "To keep them, the Zone's owner runs this, and then applies kept.yaml:"
    LEAVING = "These RecordSets are still being deleted. Run this command again when they are gone:"
    RETAINED = "Remove the annotation dns.appthrust.io/deletion-policy from these first, or their records stay:"
    UNPUBLISHED = (
        "These RecordSets are new, and not published yet. Delete them, also from Git, unless they replace a RecordSet "
        "that is older than the history:"
    )
    SUCCESSOR = "These RecordSets want the same name. Delete them after you apply the manifests:"
    DELETE = (
        "These records did not exist before. If there are manifests, apply them first; one that needs the name warns "
        "and waits. Delete these, also from Git:"
    )
    DELAYED = "The Zone is protected, so a record that you delete and do not replace stays for a while. To end that:"
    STRAY = "These records did not exist before, and have no RecordSet any more. Delete them at the provider:"
    OVERWRITE = (
        "These records stayed with other content when their RecordSets were deleted. To replace it, apply their "
        "manifests. The Zone's owner then confirms that with `kubectl dns take-over`:"
    )
    PATCH = "kubectl apply may leave the fields that were added to these. If they remain after the manifests, run:"
    SOURCE = "These records follow other objects, which would overwrite a manifest:"
    TAKEN_OVER = (
        "These records were unmanaged until a source object took them over. Remove the name from that object. When "
        "its record is gone, create the earlier one again at the provider:"
    )
    COPY = "These are copies, and follow their originals. Undo those in the leader:"
    CHILD = "These follow a child Zone with ns.fromZone. Restore that Zone, or check and enter the old name servers:"
    SIGNING = "These follow the signing of a child Zone. Change that Zone's spec.dnssec, or the RecordSet, by hand:"
    JOINED = "These had several strings in one value. A RecordSet joins them, which changes their meaning for DNS-SD:"
    INEXACT = "No RecordSet can say exactly what these had. Pause the Zone and set them at the provider:"
    OTHER_PROVIDER = "These were written for another domain, provider or version. Write their manifests by hand:"
    MARKER = "These markers of ExternalDNS were removed. To go back to ExternalDNS, create them at the provider:"


NEXT_COMMANDS: dict[Remark | Step, tuple[str, ...]] = {
    Remark.NOT_LIVE: ("explain", "NAME"),
    Remark.UNMANAGED: ("undo", "NAME"),
    Step.CONFLICT: ("explain", "NAME"),
    Step.NO_HISTORY: ("history",),
    Step.VANISHED: ("undo", "NAME"),
}
"""The command that follows the lines of a heading."""


@dataclass(frozen=True, slots=True)
class Note:
    """One line of the undo report, printed below the heading in `kind`."""

    kind: Remark | Step
    line: str
    needed: RecordSet | None = None
    """An existing RecordSet that brings the earlier content back."""


@dataclass(frozen=True, slots=True)
class Deletion:
    """A RecordSet that has to go, and the step that says why."""

    kind: Step
    claim: RecordSet
