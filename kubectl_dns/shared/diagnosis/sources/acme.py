"""What a Certificate and its Challenges say. It needs a record only while dnsapi's solver has a Challenge for it."""

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.source_kinds import Request, Source, items, token_name
from kubectl_dns.shared.diagnosis.explanation import Action, ExplanationResult, Step
from kubectl_dns.shared.diagnosis.sources.findings import Finding, fine
from kubectl_dns.shared.sources.reading import SourceReader
from kubectl_dns.terminal import manual
from kubectl_dns.terminal.commands import spell_kubectl
from libdnsapi.acme.challenge import SOLVER
from libdnsapi.api.advice.reasons import AUTHOR

_SOLVER = ("spec", "solver", "dns01", "webhook")


def diagnose_certificate(request: Request, reader: SourceReader) -> Finding:
    """Return whether a Certificate waits for its token, and why."""
    key = request.source.key
    challenge = _find_challenge(request, reader)
    if is_issued(request):
        return fine(f"{key} is issued, and needs no record until it is renewed")
    if challenge is None:
        conditions = _index_conditions(request.source)
        condition = conditions.get("Issuing") or conditions.get("Ready") or {}
        cause = condition.get("message") or "cert-manager has not answered"
        step = Step("source", ExplanationResult.WAIT, f"{key} waits, and you can see no Challenge for it: {cause}")
        command = spell_kubectl("describe", "certificate", key.name, "--namespace", key.namespace)
        page = manual.page("how-to/certificates.md")
        return Finding(step, Action(AUTHOR, f"Check its issuer and its Events: `{command}`. See {page}."))
    cause = "".join(items(challenge, "status", "reason")) or "it has not started"
    subject = f"Challenge {challenge['metadata']['name']} of {key}"
    if not _is_ours(challenge):
        step = Step("source", ExplanationResult.WAIT, f"{subject} has another solver than dnsapi's: {cause}")
        return Finding(step, Action(AUTHOR, "Follow the message, or choose an issuer with dnsapi's solver."))
    return Finding(Step("source", ExplanationResult.WAIT, f"{subject}: {cause}"), Action(AUTHOR, "Follow the message."))


def is_issued(request: Request) -> bool:
    """Return True if a Certificate is ready, and is not being renewed."""
    statuses = {type_: condition.get("status") for type_, condition in _index_conditions(request.source).items()}
    return statuses.get("Ready") == "True" and statuses.get("Issuing") != "True"


def _index_conditions(certificate: Source) -> dict[str, Document]:
    return {condition["type"]: condition for condition in certificate.at("status", "conditions")}


def needs_name(request: Request, reader: SourceReader) -> bool | None:
    """Return whether dnsapi must publish the token at the usual name. None if no Challenge shows the solver."""
    challenge = _find_challenge(request, reader)
    if challenge is None:
        return None
    return _is_ours(challenge) and not items(challenge, *_SOLVER, "config", "recordName")


def _is_ours(challenge: Document) -> bool:
    return items(challenge, *_SOLVER, "groupName") == [SOLVER.group]


def _find_challenge(request: Request, reader: SourceReader) -> Document | None:
    for challenge in reader.listed("acme.cert-manager.io", "challenges", request.source.key.namespace) or ():
        host = "".join(items(challenge, "spec", "dnsName"))
        is_solved = items(challenge, "status", "state") == ["valid"]
        if token_name(host) == request.name and not is_solved:
            return challenge
    return None
