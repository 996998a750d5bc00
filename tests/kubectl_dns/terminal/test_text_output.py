"""Text stays text in plain lines, JSON, YAML, shell scripts and Terraform."""

import json
import subprocess
from pathlib import Path

import pytest
import yaml
from hypothesis import example, given

from kubectl_dns.commands.move.script import moving
from kubectl_dns.commands.move.selection import Move
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.terminal.commands import repeat_connection
from libdnsapi.api.meta import ObjectKey
from tests.apiserver.manifests import RECORD_SET, changed
from tests.kubectl_dns.calls import PIECES, TEXTS, called
from tests.kubectl_dns.commands.import_.files import ZONE_RESOURCE, resource, terraform_state

ALL = "".join(PIECES)


@pytest.mark.slow
@pytest.mark.parametrize("shape", ["text", "markdown", "json", "yaml"])
@given(text=TEXTS)
@example(text=ALL)
def test_a_plan_does_nothing_on_a_terminal(tmp_path_factory: pytest.TempPathFactory, shape: str, text: str) -> None:
    file = tmp_path_factory.getbasetemp() / "a\x1b[2J\n.json"
    fields = {"spec__a__addresses": [text], "spec__name": text, "metadata__name": text}
    file.write_text(json.dumps(changed(RECORD_SET, **fields)))
    done = called("plan", "--offline", "-f", file, "-o", shape)

    assert done.status == 1
    assert (done.out + done.err).replace("\n", "").isprintable()
    if shape == "text":
        assert done.out.count("\n") == 2
    elif shape != "markdown":
        (found,) = (json.loads if shape == "json" else yaml.safe_load)(done.out)["changes"]
        assert (found["after"]["values"], found["object"]["name"], found["file"]) == ([text], text, str(file))


def test_an_error_about_a_file_name_that_is_not_unicode_is_json() -> None:
    done = called("plan", "--offline", "-f", "caf\udce9.yaml", "-o", "json")

    assert json.loads(done.out)["message"] == "caf\udce9.yaml does not exist"


@pytest.mark.parametrize("text", ["y", "n", "N", "089", "1e3", "0o17", "-.5e1", "no", "1.10"])
def test_what_kubectl_would_take_for_a_number_or_a_truth_value_is_in_quotes(text: str, tmp_path: Path) -> None:
    (tmp_path / "zone").write_text(f'$ORIGIN example.com.\nwww 60 TXT "{text}"\n')

    assert f"    - '{text}'\n" in called("import", tmp_path / "zone", "--zone=dns/z").out


def test_the_script_of_a_move_hands_every_text_to_kubectl_as_it_is() -> None:
    before = changed(RECORD_SET, spec__txt={"values": [ALL, "x\nEND\necho no", "a\x85b"]})
    move = Move(ObjectKey("a", "$(echo x)"), ObjectKey("b", "`echo y`"), RecordSet.read(before), None)
    with repeat_connection(["--context=it's; mine"], ""):
        script = "\n".join(moving([move]))
    kubectl = 'kubectl() { if [ "$1" = create ]; then cat; else for last; do :; done; echo "$3 $last" >&2; fi; }\n'
    done = subprocess.run(["/bin/sh", "-c", kubectl + script], capture_output=True, text=True, check=True)  # noqa: S603 — ours

    assert yaml.safe_load(done.stdout) == move.copy
    assert move.copy["spec"]["txt"] == before["spec"]["txt"]
    assert done.stderr.splitlines() == [
        f"{name} --context=it's; mine" for name in ("$(echo x)", "$(echo x)", "`echo y`", "`echo y`")
    ]


@pytest.mark.parametrize("address", ['a.b\n}\nresource "x" "y" {', "a.b # c", "a.${b}", 'a.b["c]', "a.b\n"])
def test_only_addresses_get_into_blocks_for_terraform(address: str, tmp_path: Path) -> None:
    state = terraform_state(ZONE_RESOURCE, resource(address, fqdn="www.example.com", records=["192.0.2.1"]))
    (tmp_path / "state.json").write_text(state)
    done = called("import", tmp_path / "state.json", "--zone=dns/z", "--removed", tmp_path / "removed.tf")

    assert done.status == 2
    assert "state.json: record 1 has an address that is not a Terraform resource address" in done.err
    assert not (tmp_path / "removed.tf").exists()
