"""The TXT records that ACME clients write. A RecordSet for one would remove the token of the next renewal."""

from dataclasses import replace

from kubectl_dns.readers.found import ImportedRecordSet, Read
from libdnsapi.api.deletions.delay import ACME_TOKEN, is_acme_challenge

_ONLY_TOKENS = "ACME clients write it, and a RecordSet would remove the token of their next renewal"
_OTHER_TEXTS = "it has a text that is not a token, but ACME clients write here; a RecordSet would remove their tokens"


def without_tokens(read: Read) -> Read:
    """Leave ACME tokens out of an import.

    A token that is already a RecordSet only gets a note, because GitOps would delete it without its manifest.
    """
    names = _challenge_names(read)
    found = []
    staying = set()
    for imported in read.found:
        if imported.type != "TXT" or imported.name not in names:
            found.append(imported)
        elif _is_record_set(imported, read):
            found.append(imported)
            staying.add(imported.name)
        else:
            found.append(_left_out(imported))
    notes = [f"{name} TXT stays a RecordSet; remove it if an ACME client writes there" for name in sorted(staying)]
    return replace(read, found=found, notes=[*read.notes, *notes])


def _is_record_set(imported: ImportedRecordSet, read: Read) -> bool:
    """Return True if the input shows that a RecordSet has this record."""
    names_its_object = imported.manifest is not None or imported.owner is not None
    return read.from_record_sets and (names_its_object or not read.has_unmanaged)


def _left_out(imported: ImportedRecordSet) -> ImportedRecordSet:
    if imported.left:
        return imported
    given = imported.body.get("values") if isinstance(imported.body, dict) else None
    texts = [str(text) for text in given] if isinstance(given, list) else []  # nothing has checked a backup's body yet
    is_disposable = bool(texts) and all(map(ACME_TOKEN.fullmatch, texts))
    return replace(
        imported, left=_ONLY_TOKENS if is_disposable or not texts else _OTHER_TEXTS, is_disposable=is_disposable
    )


def _challenge_names(read: Read) -> set[str]:
    """Return the names of challenges, and the names that CNAMEs delegate them to."""
    cnames = dict(read.managed_cnames)
    for imported in read.found:
        if imported.type == "CNAME" and isinstance(imported.body, dict):
            cnames[imported.name] = str(imported.body.get("target"))
    all_names = {*cnames, *(imported.name for imported in read.found)}
    names = [name for name in all_names if _is_challenge(name)]
    reached: set[str] = set()
    while names:
        reached.add(name := names.pop())
        if name in cnames:
            names.append(cnames.pop(name).lower().removesuffix("."))
    return reached


def _is_challenge(name: str) -> bool:
    """Return True for the name of an ACME challenge. dns-account-01 adds `_` and the account's hash in front."""
    return is_acme_challenge(name, "TXT") or (name.startswith("_") and is_acme_challenge(name.partition(".")[2], "TXT"))
