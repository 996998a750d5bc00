"""What a Certificate and its Challenges say. It needs a record only while dnsapi's solver has a Challenge for it."""

from kubectl_dns.client.cluster import conditions
from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.source_kinds import Request, items, token_name
from kubectl_dns.shared.diagnosis.explanation import Action, ExplanationResult, Step
from kubectl_dns.shared.diagnosis.sources.findings import Finding, fine
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.commands import spell_kubectl
from libdnsapi.api.advice import AUTHOR
from libdnsapi.api.names import GROUP

_SOLVER = ("spec", "solver", "dns01", "webhook")


def judged(request: Request, reader: SourceReader) -> Finding:
    """Return whether a Certificate waits for its token, and why."""
    key, challenge = request.source.key, _challenge(request, reader)
    if is_issued(request):
        return fine(f"{key} is issued, and needs no record until it is renewed")
    if challenge is None:
        found = conditions(request.source.document)
        said = (found.get("Issuing") or found.get("Ready") or {}).get("message") or "cert-manager has not answered"
        step = Step("source", ExplanationResult.WAIT, f"{key} waits, and you can see no Challenge for it: {said}")
        command = spell_kubectl("describe", "certificate", key.name, "--namespace", key.namespace)
        page = manual.page("how-to/certificates.md")
        return Finding(step, Action(AUTHOR, f"Check its issuer and its Events: `{command}`. See {page}."))
    said = "".join(items(challenge, "status", "reason")) or "it has not started"
    subject = f"Challenge {challenge['metadata']['name']} of {key}"
    if not _is_ours(challenge):
        step = Step("source", ExplanationResult.WAIT, f"{subject} has another solver than dnsapi's: {said}")
        return Finding(step, Action(AUTHOR, "Follow the message, or choose an issuer with dnsapi's solver."))
    return Finding(Step("source", ExplanationResult.WAIT, f"{subject}: {said}"), Action(AUTHOR, "Follow the message."))


def is_issued(request: Request) -> bool:
    """Return True if a Certificate is ready, and is not being renewed."""
    found = {type_: one.get("status") for type_, one in conditions(request.source.document).items()}
    return found.get("Ready") == "True" and found.get("Issuing") != "True"


def needs_name(request: Request, reader: SourceReader) -> bool | None:
    """Return whether dnsapi must publish the token at the usual name. None if no Challenge shows the solver."""
    challenge = _challenge(request, reader)
    if challenge is None:
        return None
    return _is_ours(challenge) and not items(challenge, *_SOLVER, "config", "recordName")


def _is_ours(challenge: Document) -> bool:
    return items(challenge, *_SOLVER, "groupName") == [f"acme.{GROUP}"]


def _challenge(request: Request, reader: SourceReader) -> Document | None:
    listed = reader.listed("acme.cert-manager.io", "challenges", request.source.key.namespace) or ()
    found = (one for one in listed if token_name("".join(items(one, "spec", "dnsName"))) == request.name)
    return next((one for one in found if items(one, "status", "state") != ["valid"]), None)
