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
    for one in (one for one in moves if one.after is None):
        yield f"{spell_kubectl('create', '--filename', '-')} <<'END'"
        yield f"{yaml_output.text(one.copy, width=1000)}END"
    for one in (one for one in moves if one.before is not None):
        before = ["recordset", one.old[1], "--namespace", one.old[0]]
        yield spell_kubectl("annotate", *before, "--overwrite", MANAGER, *map("=".join, one.annotations.items()))
        yield spell_kubectl("delete", *before, "--wait=false")  # it may wait for the next deletion
    for namespace, name in (one.new for one in moves):
        after = ["recordset", name, "--namespace", namespace]
        yield spell_kubectl("wait", *after, "--for=condition=Programmed", "--timeout=5m")
        yield spell_kubectl("patch", *after, MANAGER, "--type=json", f"--patch={WITHOUT_ADOPTION}")
