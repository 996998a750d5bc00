"""The steps of `kubectl dns move` as kubectl commands, to look at or to run by hand."""

import shlex
from collections.abc import Iterator, Sequence

from kubectl_dns import yaml_output
from kubectl_dns.claims import Document, ZoneKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION

WITHOUT_ADOPTION = '[{"op": "remove", "path": "/spec/adoption"}]'


def moving(copy: Document | None, old: ZoneKey, new: ZoneKey, flags: Sequence[str]) -> Iterator[str]:
    """Yield the lines of a shell script; `copy` is None where the new RecordSet is there already."""
    shown = [flag for flag in flags if not flag.startswith("--token=")]
    before, after = (["recordset", name, "--namespace", namespace, *shown] for namespace, name in (old, new))
    if copy is not None:
        yield f"{shlex.join(['kubectl', 'create', '--filename', '-', *shown])} <<'END'"
        yield f"{yaml_output.text(copy, width=1000)}END"
    yield shlex.join(["kubectl", "annotate", *before, "--overwrite", f"{DELETION_POLICY_ANNOTATION}=Retain"])
    yield shlex.join(["kubectl", "delete", *before])
    yield shlex.join(["kubectl", "wait", *after, "--for=condition=Programmed", "--timeout=5m"])
    yield shlex.join(["kubectl", "patch", *after, "--type=json", f"--patch={WITHOUT_ADOPTION}"])
