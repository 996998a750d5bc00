"""The chart takes the values that `kubectl dns init` names, and its controllers then serve the Zone's namespace."""

import shlex
import subprocess

import pytest

from e2e.toolchain.helm import find_helm
from tests.kubectl_dns.commands.init.options import AWS, AZURE, BRIDGE, CLOUDFLARE, GOOGLE, SERVER, init
from tools.generated import ROOT

IMAGE = "--set=bridge.instances.home.webhook.image.repository=webhook,bridge.instances.home.webhook.image.tag=v1"


@pytest.mark.parametrize(
    ("calls", "expected"),
    [
        (
            (CLOUDFLARE, SERVER, *(f"{one} --secret keys" for one in (AWS, GOOGLE, AZURE))),
            {"--secret-namespaces=zones": 5},
        ),
        (
            (f"{AWS}", GOOGLE, AZURE, BRIDGE),
            {
                "--runtime-identity-namespaces=dns-system,dns-platform,zones": 1,
                "--runtime-identity-namespaces=zones": 2,
                "--identity-namespaces=zones": 1,
                'identity/use: "true"': 1,
            },
        ),
    ],
)
def test_the_printed_values_reach_the_pods(calls: tuple[str, ...], expected: dict[str, int]) -> None:
    advice = "".join(init(f"{options} -n zones").err for options in calls)
    lines = [line for line in advice.replace("\\\n", "").splitlines() if "--set " in line]
    command = [
        str(find_helm()),
        "template",
        "dnsapi",
        str(ROOT / "charts/dnsapi"),
        IMAGE,
        *shlex.split(" ".join(lines)),
    ]
    done = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 — helm

    assert {text: done.stdout.count(text) for text in expected} == expected, done.stderr
