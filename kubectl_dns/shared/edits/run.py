"""Creates a RecordSet and reports the result, for `create` and for `set --add`."""

from collections.abc import Sequence

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.readers.found import ImportedRecordSet
from kubectl_dns.shared.edits import additions, neighbours, placement, progress, results, side_effects, submission
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import ExitCode
from libdnsapi.rules.warnings.advice import name_advice


def create_record(
    cluster: Cluster | None,
    found: ImportedRecordSet,
    zone: placement.ZoneOptions,
    options: results.WriteOptions,
    *,
    object_name: str = "",
    addition: additions.Addition | None = None,
) -> ExitCode:
    """Create the RecordSet and wait for it. A dry run in the client may have no cluster."""
    own: list[RecordSet] = []
    if cluster:
        place, own = placement.find(cluster, found.name, zone)
    else:
        place = placement.choose(found.name, zone, [])
    claim = submission.manifest(found, place, zone.namespace, object_name, own)
    results.warn_of(found.changes)
    combined = None
    if cluster and addition:
        combined = additions.begin_with_unmanaged(cluster, claim, found.name, addition, options)
        claim = combined or claim

    if cluster and options.dry_run != "client":
        claim = submission.submit(cluster, claim, own, place, options)
    else:
        options.consent.require(_foresee_harms(claim, own, place.domain), submission.NOTHING)
    if cluster is None or options.dry_run != "none":
        results.show(claim, options.shape, f"created{results.DRY_RUNS[options.dry_run]}")
        return ExitCode.DONE

    if addition and combined is None:
        additions.withdraw_on_conflict(cluster, claim, found.name, options)
    has_edit = addition.has_edit if addition else None
    if options.shape in {None, "name"}:
        results.show(claim, options.shape, "created")
    if combined is not None and (step := additions.find_takeover_step(cluster, claim, found.name, options)):
        if options.shape in {"json", "yaml"}:
            results.show(claim, options.shape, "created")
        output.say(f"{found.name} {found.type} in {place} is not live yet. {step}")
        return ExitCode.NO if options.wait else ExitCode.DONE
    if has_edit:
        output.say(f"To delete the whole record: {progress.spell_deletion(claim)}")
    claim, outlook = progress.follow(cluster, claim, found.name, options, is_new=True, has_edit=has_edit)
    if options.shape in {"json", "yaml"}:
        results.show(claim, options.shape, "created")
    return results.conclude(claim, outlook, f"{found.name} {found.type} in {place}", wait=options.wait)


def _foresee_harms(claim: RecordSet, own: Sequence[RecordSet], domain: str) -> list[str]:
    found = side_effects.list_mistakes(claims.spec_document(claim))
    found += side_effects.find_lost_host(claim, own, domain)
    found += name_advice(claim.spec, domain)
    try:
        neighbours.check_unclaimed(claim, own)
    except results.OvertakenError as error:
        found += [error.message, *error.hints]
    return found
