"""Each provider's page makes the objects that it shows, and `make live` reads the files that the manual shows."""

from pathlib import Path

import pytest
import yaml

from e2e.live.target import SetupError, named, read_identity
from e2e.pages import commands, section, words
from route53_controller.accounts import ACCESS_KEY_ID, SECRET_ACCESS_KEY
from tests.docs.pages import ROOT, YAML
from tests.harness.probes import PACKAGE
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.init.options import GUID

PROVIDERS = ROOT / "docs" / "providers"
LIVE_TEST = section((ROOT / "docs" / "reference" / "support.md").read_text(), "Test a real zone")


def run_init(provider: str) -> str:
    """Return the `zone.yaml` that the command of a provider's page writes."""
    (command,) = (line for line in commands(PROVIDERS / f"{provider}.md") if line.startswith("kubectl dns init"))
    for placeholder in ("SUBSCRIPTION", "TENANT", "CLIENT"):
        command = command.replace(placeholder, GUID)
    arguments = words(command.removeprefix("kubectl dns ").removesuffix(" > zone.yaml"))
    return called(*arguments).expect(0).out


@pytest.mark.parametrize("provider", PACKAGE)
def test_init_prints_the_objects_that_the_page_shows_as_created(provider: str) -> None:
    created = set()
    for manifest in yaml.safe_load_all(run_init(provider)):
        group = manifest["apiVersion"].partition("/")[0]
        created.add(f"{manifest['kind'].lower()}.{group}/{manifest['metadata']['name']} created")
    after_apply = (PROVIDERS / f"{provider}.md").read_text().partition("-f zone.yaml\n...\n")[2]
    shown = set(after_apply.partition("\n$ ")[0].splitlines()) - {"..."}

    assert shown
    assert shown <= created


@pytest.mark.parametrize("provider", sorted(PACKAGE.keys() - {"bridge"}))
def test_the_live_test_reads_the_file_that_the_manual_shows(provider: str, tmp_path: Path) -> None:
    package, file = PACKAGE[provider], tmp_path / "identity.yaml"
    (shown,) = (block for block in YAML.findall(LIVE_TEST) if f"kind: {package.row.identity_kind}\n" in block)
    file.write_text(shown)

    target = named(package, "example.com", file, "")
    identity = read_identity(package, target)

    assert isinstance(identity, package.controller.identities.model)
    if provider == "route53":
        assert target.secret["data"].keys() == {ACCESS_KEY_ID, SECRET_ACCESS_KEY}
    else:
        (key,) = target.secret["data"]
        assert f"secretRef: {{name: live, key: {key}}}" in shown


def test_the_live_test_of_the_bridge_reads_the_whole_output_of_init(tmp_path: Path) -> None:
    (command,) = commands(PROVIDERS / "bridge.md", "Tested providers")
    file = tmp_path / "zone.yaml"
    file.write_text(run_init("bridge"))

    target = named(PACKAGE["bridge"], "example.com", file, "", has_secret=False)

    assert f"IDENTITY={file.name}" in words(command)
    assert read_identity(PACKAGE["bridge"], target).spec.instance == "home"


def test_an_identity_for_the_controllers_role_leads_to_the_example(tmp_path: Path) -> None:
    file = tmp_path / "zone.yaml"
    file.write_text(run_init("route53"))

    with pytest.raises(SetupError, match=r"docs/reference/support\.md#test-a-real-zone"):
        named(PACKAGE["route53"], "example.com", file, "")
