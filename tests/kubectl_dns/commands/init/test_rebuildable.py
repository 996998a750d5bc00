"""`kubectl dns init --rebuildable` adds one field, and states its price."""

from pathlib import Path

import pytest

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.init.options import ALL, AWS, BRIDGE, CLOUDFLARE, GOOGLE, SERVER, init, printed

SETUPS = (
    *(provider for provider in ALL if provider != BRIDGE),
    f"{AWS} --zone-id Z1 --owner shop",
    f"{CLOUDFLARE} --all-namespaces --cloudflare-proxied --dnssec",
    f"{GOOGLE} --subdomains apps --secret keys --name main --namespace dns --no-create-namespace",
)


@pytest.mark.parametrize("options", SETUPS)
def test_the_option_adds_only_the_field_and_admission_accepts_it(options: str, tmp_path: Path) -> None:
    expected = printed(options)
    expected["Zone"]["spec"]["activePassive"] = {"group": "main", "activation": "Automatic"}
    assert printed(f"{options} --rebuildable") == expected

    manifests = tmp_path / "zone.yaml"
    manifests.write_text(init(f"{options} --rebuildable").out)
    assert called("plan", "--offline", "--filename", str(manifests)).status == 0


@pytest.mark.parametrize(
    "words",
    [
        "global.clusterName=NAME",
        "same cluster name takes the names",
        "activation: Manual",
        "its own spec.activePassive.group",
    ],
)
def test_the_advice_has_the_chart_value_and_the_price(words: str) -> None:
    assert words in " ".join(init(f"{SERVER} --rebuildable").err.split())
    assert words not in " ".join(init(SERVER).err.split())


def test_an_existing_zone_needs_no_id() -> None:
    assert "--zone-id" in init(AWS).err
    assert "--zone-id" not in init(f"{AWS} --rebuildable").err


@pytest.mark.parametrize(
    ("options", "words"),
    [(BRIDGE, "is not for the provider bridge"), (f"{GOOGLE} --follows main", "is not for a follower")],
)
def test_the_bridge_and_followers_are_refused(options: str, words: str) -> None:
    done = init(f"{options} --rebuildable", status=2)

    assert done.out == ""
    assert f"--rebuildable {words}" in done.err
