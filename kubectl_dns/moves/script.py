"""The steps of `kubectl dns move` as kubectl commands, to look at or to run by hand."""

import shlex
from collections.abc import Iterator, Sequence

from kubectl_dns.moves.selection import Move
from kubectl_dns.terminal import yaml_output
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION

WITHOUT_ADOPTION = '[{"op": "remove", "path": "/spec/adoption"}]'


def moving(moves: Sequence[Move], flags: Sequence[str]) -> Iterator[str]:
    """Yield the lines of a shell script. A group's new members become live only when all old ones are gone."""
    shown = [flag for flag in flags if not flag.startswith("--token=")]
    for one in (one for one in moves if one.after is None):
        yield f"{shlex.join(['kubectl', 'create', '--filename', '-', *shown])} <<'END'"
        yield f"{yaml_output.text(one.copy, width=1000)}END"
    for namespace, name in (one.old for one in moves if one.before is not None):
        before = ["recordset", name, "--namespace", namespace, *shown]
        yield shlex.join(["kubectl", "annotate", *before, "--overwrite", f"{DELETION_POLICY_ANNOTATION}=Retain"])
        yield shlex.join(["kubectl", "delete", *before])
    for namespace, name in (one.new for one in moves):
        after = ["recordset", name, "--namespace", namespace, *shown]
        yield shlex.join(["kubectl", "wait", *after, "--for=condition=Programmed", "--timeout=5m"])
        yield shlex.join(["kubectl", "patch", *after, "--type=json", f"--patch={WITHOUT_ADOPTION}"])
