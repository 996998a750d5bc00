"""Writes manifests for a file to standard output, and a summary to standard error."""

import sys
from collections import Counter
from pathlib import Path

from kubectl_dns import output, yaml_output
from kubectl_dns.errors import CommandError, ExitCode
from kubectl_dns.imports import files, terraform
from kubectl_dns.imports.found import Read
from kubectl_dns.imports.manifests import ImportOwner, ImportResult, ImportTarget, make

SHOWN = 20
"""How many record sets that are left out are named one by one, unless --all is given."""


def run(  # noqa: PLR0913 — one argument an option
    *,
    file: str,
    zone: str,
    domain: str,
    namespace: str,
    owners: tuple[str, ...],
    form: str | None,
    provider: str,
    removed: str | None,
    shape: str,
    adopt: bool,
    everything: bool,
    strict: bool,
) -> int:
    """Write the RecordSets of a file and return the exit code."""
    name = "standard input" if file == "-" else file
    read = files.read(_content(file), name, domain, form)
    if not read.domain:
        raise CommandError(f"{name} does not say which domain it is of: give it with --domain")
    key = _pair(zone, "--zone", "NAMESPACE/NAME")
    target = ImportTarget(
        domain=read.domain,
        zone=key,
        namespace=namespace or key[0],
        owners=[_owner(one) for one in owners],
        provider=_pair(provider, "--provider", "NAME/VERSION"),
        adopt=adopt,
    )
    with files.named(name):
        result = make(read.found, target)
    if shape == "json":
        left = [{"name": one.name, "type": one.type, "reason": one.left} for one in result.left]
        output.document("Import", {"format": read.format, "recordSets": result.manifests, "left": left})
    else:
        yaml_output.write(result.manifests)
    if removed is not None:
        _write_removed(removed, result)
    _tell(read, result, everything=everything)
    return ExitCode.NO if strict and result.left else ExitCode.DONE


def _write_removed(path: str, result: ImportResult) -> None:
    blocks, kept = terraform.removed(result.taken, result.left)
    try:
        Path(path).write_text(blocks, encoding="utf-8")
    except OSError as error:
        raise CommandError(f"--removed {path}: {error.strerror}") from error
    for address in kept:
        output.say(f"  no `removed` block for {address}: a record of it is left out")


def _content(file: str) -> bytes:
    if file == "-":
        return sys.stdin.buffer.read()
    try:
        return Path(file).read_bytes()
    except OSError as error:
        raise CommandError(f"{file}: {error.strerror}") from error


def _pair(text: str, option: str, form: str) -> tuple[str, str]:
    before, _, after = text.partition("/")
    if not before or not after or "/" in after:
        raise CommandError(f"{option} {text}: write {form}")
    return before, after


def _owner(text: str) -> ImportOwner:
    namespace, _, patterns = text.partition("=")
    names = tuple(name.strip().lower().rstrip(".") for name in patterns.split(",") if name.strip())
    if not namespace or not names:
        raise CommandError(f"--owner {text}: write NAMESPACE=NAMES, such as 'team-a=*.apps,www'")
    return ImportOwner(namespace, names)


def _tell(read: Read, result: ImportResult, *, everything: bool) -> None:
    """Say how many record sets were read, written and left, and which ones and why."""
    written, left = len(result.manifests), len(result.left)
    output.say(
        f"read {output.count(len(read.found), 'record set')} ({read.format}): {written} written, {left} left out"
    )
    shown = result.left if everything else result.left[:SHOWN]
    for one in shown:
        output.say(f"  left out  {one.name}  {one.type}  {one.left}")
    if len(shown) < left:
        reasons = Counter(one.left for one in result.left[SHOWN:])
        for reason, count in reasons.most_common():
            output.say(f"  and {count} more: {reason}")
    if written:
        output.say("Next: kubectl dns plan --filename FILE, then kubectl apply --filename FILE.")
