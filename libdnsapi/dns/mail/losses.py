"""Says what mail loses when the TXT values of a name are replaced. Edits, plans and takeovers share it. Pure."""

from collections.abc import Sequence

from libdnsapi.dns.mail import spf, spf_senders
from libdnsapi.dns.mail.mail_texts import DMARC, read_kind
from libdnsapi.dns.mail.policy_texts import SINGLE


def list_policy_losses(name: str, old: Sequence[str], new: Sequence[str]) -> list[str]:
    """Return a clause for each policy that the new values remove or weaken."""
    losses = (describe_removal(name, text, new) or describe_weakening(name, text, new) for text in old)
    return [loss for loss in losses if loss]


def describe_removal(name: str, text: str, new: Sequence[str]) -> str:
    """Return a clause if an old text is a policy, and the new values have none of its kind. Otherwise ""."""
    kind = read_kind(name, text)
    if kind in SINGLE and not _find_policy(name, kind, new):
        return f'this removes the {SINGLE[kind][0]} "{text}"'
    return ""


def describe_weakening(name: str, text: str, new: Sequence[str]) -> str:
    """Return a clause if the successor of an old policy lacks senders or reports. Otherwise ""."""
    kind = read_kind(name, text)
    successor = _find_policy(name, kind, new)
    if text in new or not successor:
        return ""
    if kind == spf.VERSION and (senders := spf_senders.list_missing(successor, text)):
        return f"the new SPF policy lacks {' '.join(senders)}"
    if kind == DMARC and "rua=" in text and "rua=" not in successor:
        return "the new DMARC policy lacks rua=, so its reports end"
    return ""


def _find_policy(name: str, kind: str, texts: Sequence[str]) -> str:
    return next((text for text in texts if read_kind(name, text) == kind), "")
