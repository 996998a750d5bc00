"""Names the command with which a restore goes on."""

from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import claims
from kubectl_dns.objects.claims import Document
from kubectl_dns.restores import ledgers
from libdnsapi.api.names import RESTORE_ANNOTATION
from libdnsapi.api.reasons import Reason

FINISH = "Apply today's manifests, then run: kubectl dns restore"
MAY_ADOPT = (
    "Some RecordSets find a record that the backup does not prove to be theirs. If the lost cluster wrote all of "
    "these records, finish with --adopt-matching."
)
ADOPTS = (
    "Each RecordSet to compare will own an equal record, even if somebody else wrote it. If one was in conflict "
    "before, leave out --adopt-matching, and give the others spec.adoption."
)


def with_ledger(unit: Document) -> Iterator[str]:
    """Yield restore advice for a Zone whose ledger is in use. The restore annotation applies only once."""
    namespace, name = claims.key_of(unit)
    if ledgers.is_in_review(unit):
        yield f"  Its restore has begun. {FINISH}"
    elif RESTORE_ANNOTATION in ledgers.annotations(unit):
        yield f"  It was told to adopt equal records. See the rest: kubectl dns records -A --zone {namespace}/{name}"
    else:
        yield "  If it was applied before its ledger, and nobody else owns its records, adopt the equal ones:"
        yield _adopt_command(unit)


def after_finishing(unit: Document) -> Iterator[str]:
    """Yield the advice for conflicts that a restore has left. It is too late for --adopt-matching."""
    yield f"Zone {'/'.join(claims.key_of(unit))} has records in conflict. To adopt one, set spec.adoption."
    if ledgers.annotations(unit).get(RESTORE_ANNOTATION) != "adopt-matching":
        yield "  If the lost cluster wrote all of these records, adopt the equal ones:"
        yield _adopt_command(unit)


def _adopt_command(unit: Document) -> str:
    namespace, name = claims.key_of(unit)
    request = f"{RESTORE_ANNOTATION}=adopt-matching"
    return f"    kubectl annotate zoneunit {name} --namespace {namespace} {request} --field-manager=dnsapi"


def for_conflicts(cluster: Cluster, namespace: str) -> Iterator[str]:
    """Yield the advice for Zones that have conflicts at the provider, and no restore to finish."""
    for one in ledgers.read(cluster, namespace):
        reasons = (ledgers.programmed(entry).get("reason") for _, entry in one.pairs())
        if not one.is_unfinished and Reason.PROVIDER_CONFLICT in reasons:
            yield f"Zone {'/'.join(one.key)} has records in conflict, but no restore to finish."
            yield from with_ledger(one.unit)
