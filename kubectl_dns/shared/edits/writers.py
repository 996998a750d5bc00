"""Recognises who else writes a RecordSet's spec, and so will revert an edit. Pure.

Sources: Argo CD, "Resource Tracking"; the labels of Flux's kustomize-controller and helm-controller; Helm's
`meta.helm.sh` annotations; Kubernetes, "Server-Side Apply".
"""

from collections.abc import Mapping

from kubectl_dns.objects import claims
from kubectl_dns.objects.managed_fields import list_managed_fields
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.objects.origins import is_made_by_source
from kubectl_dns.shared.diagnosis.sources import marks
from libdnsapi.api.source_metadata.names import POLICY_ANNOTATION

LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
SHOWN = 3
"""The maximum number of source objects in a warning."""
_KUSTOMIZE = "kustomize.toolkit.fluxcd.io"
_FLUX_HELM = "helm.toolkit.fluxcd.io"
_IN_GIT = "Make the change in Git."


def warning(claim: RecordSet) -> str:
    """Return who will revert an edit and what to change instead, or ""."""
    labels = claim.metadata.labels
    annotations = claim.metadata.annotations
    if claims.has_tokens(claim):
        return "dnsapi writes this RecordSet for cert-manager's Challenges, and will revert the edit or delete it."
    if is_made_by_source(claim):
        return _source(claim)
    if _flux_leaves_alone(labels, annotations):
        return ""
    return _argo_cd(claim, labels, annotations) or _flux(labels) or _helm(annotations) or _applier(claim, annotations)


def reverting_pipeline(claim: RecordSet) -> str:
    """Return the pipeline that reverts each edit of a RecordSet, for messages, or ""."""
    if not is_made_by_source(claim) or claim.metadata.annotations.get(POLICY_ANNOTATION) == "create-only":
        return ""
    return marks.pipeline(claim) or "a pipeline"


def _source(claim: RecordSet) -> str:
    if not (pipeline := reverting_pipeline(claim)):
        return ""
    keys = [str(source) for source in marks.contributors(claim)]
    objects = ", ".join(keys[:SHOWN]) + (f" and {len(keys) - SHOWN} more" if len(keys) > SHOWN else "")
    instead = f"Edit {objects or 'its source object'} instead."
    return f"{pipeline} writes this RecordSet, and reverts the edit while it runs. {instead}"


def _argo_cd(claim: RecordSet, labels: Mapping[str, str], annotations: Mapping[str, str]) -> str:
    """Recognise Argo CD. Many charts set the label that it may track with, so that alone proves nothing."""
    application = annotations.get("argocd.argoproj.io/tracking-id", "").partition(":")[0]
    application = application or labels.get("argocd.argoproj.io/instance", "")
    has_written = any(entry.manager.startswith("argocd") for entry in list_managed_fields(claim.document))
    if not application and not has_written:
        return ""
    name = application or labels.get("app.kubernetes.io/instance")
    who = f"Argo CD's Application {name}" if name else "Argo CD"
    return f"{who} manages this RecordSet, and its next sync will revert the edit. {_IN_GIT}"


def _flux_leaves_alone(labels: Mapping[str, str], annotations: Mapping[str, str]) -> bool:
    given = {**labels, **annotations}
    is_off = given.get(f"{_KUSTOMIZE}/reconcile", "").lower() == "disabled"
    is_skipped = given.get(f"{_KUSTOMIZE}/ssa", "").lower() in {"ifnotpresent", "ignore"}
    return f"{_KUSTOMIZE}/name" in labels and (is_off or is_skipped)


def _flux(labels: Mapping[str, str]) -> str:
    def owner(group: str) -> str:
        return "/".join(filter(None, (labels.get(f"{group}/namespace"), labels.get(f"{group}/name"))))

    if release := owner(_FLUX_HELM):
        when = "its next upgrade or drift correction can revert the edit"
        return f"Flux's HelmRelease {release} manages this RecordSet, and {when}. Change its values in Git."
    if kustomization := owner(_KUSTOMIZE):
        return f"Flux's Kustomization {kustomization} manages this RecordSet, and will revert the edit. {_IN_GIT}"
    return ""


def _helm(annotations: Mapping[str, str]) -> str:
    if not (release := annotations.get("meta.helm.sh/release-name")):
        return ""
    when = "its next upgrade can revert the edit or fail with a conflict"
    return f"the Helm release {release} manages this RecordSet, and {when}. Change the chart or its values."


def _applier(claim: RecordSet, annotations: Mapping[str, str]) -> str:
    if managers := server_side_managers(claim):
        return (
            f"{managers[0]} applies this RecordSet server-side. Change its manifest too. An apply with other values "
            "reports a conflict with dnsapi, and with --force-conflicts it reverts the edit."
        )
    if LAST_APPLIED in annotations:
        return "this RecordSet comes from a manifest. Change that too, or the next kubectl apply reverts the edit."
    for owner in claim.metadata.owner_references:
        if owner.controller:
            return (
                f"{owner.kind} {owner.name} controls this RecordSet, and may revert the edit. Edit that object instead."
            )
    return ""


def server_side_managers(claim: RecordSet) -> list[str]:
    """Return the field managers that maintain a RecordSet's spec with server-side apply."""
    entries = list_managed_fields(claim.document)
    return [entry.manager for entry in entries if entry.operation == "Apply" and entry.has_spec]
