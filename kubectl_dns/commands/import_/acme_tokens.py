"""The TXT records that ACME clients write. A RecordSet for one would remove the token of the next renewal."""

from collections.abc import Sequence
from dataclasses import replace

from kubectl_dns.readers.found import ImportedRecordSet, Read
from libdnsapi.api._deletion_delay import ACME_TOKEN, is_acme_challenge

_ONLY_TOKENS = "ACME clients write it, and a RecordSet would remove the token of their next renewal"
_OTHER_TEXTS = "it has a text that is not a token, but ACME clients write here; a RecordSet would remove their tokens"


def without_tokens(read: Read) -> Read:
    """Leave ACME tokens out of an import.

    A token that is already a RecordSet only gets a note, because GitOps would delete it without its manifest.
    """
    names = _challenge_names(read.found)
    tokens = {imported.key for imported in read.found if imported.type == "TXT" and imported.name in names}
    if read.from_record_sets:
        notes = (
            f"{key.name} TXT stays a RecordSet; remove it if an ACME client writes there" for key in sorted(tokens)
        )
        return replace(read, notes=[*read.notes, *notes])
    return replace(read, found=[_left_out(imported) if imported.key in tokens else imported for imported in read.found])


def _left_out(imported: ImportedRecordSet) -> ImportedRecordSet:
    if imported.left:
        return imported
    texts = imported.body["values"] if isinstance(imported.body, dict) else ()
    is_disposable = bool(texts) and all(map(ACME_TOKEN.fullmatch, texts))
    return replace(
        imported, left=_ONLY_TOKENS if is_disposable or not texts else _OTHER_TEXTS, is_disposable=is_disposable
    )


def _challenge_names(found: Sequence[ImportedRecordSet]) -> set[str]:
    """Return the names of challenges, and the names that CNAMEs delegate them to."""
    cnames = {
        imported.name: str(imported.body.get("target"))
        for imported in found
        if imported.type == "CNAME" and isinstance(imported.body, dict)
    }
    names = [imported.name for imported in found if _is_challenge(imported.name)]
    reached: set[str] = set()
    while names:
        reached.add(name := names.pop())
        if name in cnames:
            names.append(cnames.pop(name))
    return reached


def _is_challenge(name: str) -> bool:
    """Return True for the name of an ACME challenge. dns-account-01 adds `_` and the account's hash in front."""
    return is_acme_challenge(name, "TXT") or (name.startswith("_") and is_acme_challenge(name.partition(".")[2], "TXT"))
