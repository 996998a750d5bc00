"""The steps of `kubectl dns move` as kubectl commands, to look at or to run by hand."""

from collections.abc import Iterator, Sequence

from kubectl_dns.commands.move.selection import Move
from kubectl_dns.terminal import yaml_output
from kubectl_dns.terminal.commands import spell_kubectl

MANAGER = "--field-manager=dnsapi"
"""Flux removes the fields of kubectl's own managers."""
WITHOUT_ADOPTION = '[{"op": "remove", "path": "/spec/adoption"}]'


def moving(moves: Sequence[Move]) -> Iterator[str]:
    """Yield the lines of a shell script. A group's new members become live only when all old ones are gone."""
    for move in moves:
        if move.after is None:
            yield f"{spell_kubectl('create', '--filename', '-')} <<'END'"
            yield f"{yaml_output.text(move.copy, width=1000)}END"
    for move in moves:
        if move.before is not None:
            old = ["recordset", move.old.name, "--namespace", move.old.namespace]
            yield spell_kubectl("annotate", *old, "--overwrite", MANAGER, *map("=".join, move.annotations.items()))
            yield spell_kubectl("delete", *old, "--wait=false")  # it may wait for the next deletion
    for move in moves:
        new = ["recordset", move.new.name, "--namespace", move.new.namespace]
        yield spell_kubectl("wait", *new, "--for=condition=Programmed", "--timeout=5m")
        yield spell_kubectl("patch", *new, MANAGER, "--type=json", f"--patch={WITHOUT_ADOPTION}")
