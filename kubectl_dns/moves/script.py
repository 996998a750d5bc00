"""The steps of `kubectl dns move` as kubectl commands, to look at or to run by hand."""

import shlex
from collections.abc import Iterator, Sequence

from kubectl_dns.moves.selection import Move
from kubectl_dns.terminal import yaml_output

MANAGER = "--field-manager=dnsapi"
"""Flux removes the fields of kubectl's own managers."""
WITHOUT_ADOPTION = '[{"op": "remove", "path": "/spec/adoption"}]'


def moving(moves: Sequence[Move], flags: Sequence[str]) -> Iterator[str]:
    """Yield the lines of a shell script. A group's new members become live only when all old ones are gone."""
    shown = [flag for flag in flags if not flag.startswith("--token=")]
    for one in (one for one in moves if one.after is None):
        yield f"{shlex.join(['kubectl', 'create', '--filename', '-', *shown])} <<'END'"
        yield f"{yaml_output.text(one.copy, width=1000)}END"
    for one in (one for one in moves if one.before is not None):
        before = ["recordset", one.old[1], "--namespace", one.old[0], *shown]
        yield shlex.join(
            ["kubectl", "annotate", *before, "--overwrite", MANAGER, *map("=".join, one.annotations.items())]
        )
        yield shlex.join(["kubectl", "delete", *before, "--wait=false"])  # it may wait for the next deletion
    for namespace, name in (one.new for one in moves):
        after = ["recordset", name, "--namespace", namespace, *shown]
        yield shlex.join(["kubectl", "wait", *after, "--for=condition=Programmed", "--timeout=5m"])
        yield shlex.join(["kubectl", "patch", *after, MANAGER, "--type=json", f"--patch={WITHOUT_ADOPTION}"])
