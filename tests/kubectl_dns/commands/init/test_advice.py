"""The advice of `kubectl dns init` fits a screen, and has only what applies."""

import shlex

import pytest

from tests.kubectl_dns.commands.init.options import ALL, AWS, AZURE, AZURE_ZONE, CLOUDFLARE, GOOGLE, init
from tests.kubectl_dns.screen import COLUMNS, ROWS

SETUPS = (
    *ALL,
    *(f"{provider} --secret keys" for provider in (AWS, GOOGLE, AZURE)),
    f"{AWS} --zone-id Z1 --aws-assume-role arn:aws:iam::012345678989:role/dns",
    f"{CLOUDFLARE} --zone-id {'1' * 32}",
    f"{GOOGLE} --zone-id example-com",
    f"{AZURE} --zone-id {AZURE_ZONE}",
)
TEAMS = ("", "--no-pipeline", "--owner shop", "--all-namespaces", "--subdomains apps")
COMMON = [f"{setup} {teams}" for setup in SETUPS for teams in TEAMS]


@pytest.mark.parametrize("options", [*COMMON, f"{CLOUDFLARE} --owner shop --cloudflare-proxied"])
def test_the_common_advice_fits_a_screen_and_ends_with_the_next_command(options: str) -> None:
    advice = init(options).err
    lines = advice.splitlines()

    assert len(lines) < ROWS, advice
    assert max(map(len, lines)) <= COLUMNS, advice
    assert lines[0] == "These manifests describe the protected Zone dns-platform/example.com."
    last_command = advice.replace("\\\n", "").splitlines()[-1]
    assert shlex.split(last_command) == [
        *("kubectl", "wait", "zones.dns.appthrust.io/example.com", "--namespace", "dns-platform"),
        *("--for=condition=Programmed", "--timeout=5m"),
    ]


@pytest.mark.parametrize(
    ("words", "applies", "does_not_apply"),
    [
        ("only if another pipeline has this Zone", f"{AWS} --no-pipeline", AWS),
        ("only if another pipeline has this Zone", f"{AWS} --no-pipeline", f"{AWS} --follows main"),
        ("add --no-pipeline: two pipelines", AWS, f"{AWS} --no-pipeline"),
        ("add --no-pipeline: two pipelines", AWS, f"{AWS} --follows main"),
        ("add --zone-id", AWS, f"{AWS} --zone-id Z1"),
        ("To admit teams", AWS, f"{AWS} --all-namespaces"),
        ("disposable", f"{AWS} --all-namespaces", AWS),
        ("names of --owner are excepted", f"{AWS} --all-namespaces --owner shop", f"{AWS} --all-namespaces"),
        ("names of --owner are excepted", f"{AWS} --all-namespaces --owner shop", f"{AWS} --owner shop"),
        ("Cloudflare's proxy", f"{CLOUDFLARE} --cloudflare-proxied", f"{CLOUDFLARE}"),
        ("kubectl create namespace", CLOUDFLARE, f"{CLOUDFLARE} --no-create-namespace"),
    ],
)
def test_advice_appears_only_where_it_applies(words: str, applies: str, does_not_apply: str) -> None:
    assert words in " ".join(init(applies).err.split())
    assert words not in " ".join(init(does_not_apply).err.split())


@pytest.mark.parametrize(("credentials", "needs_tags"), [("", True), ("--secret keys", False)])
def test_a_second_role_needs_session_tags_unless_a_key_assumes_it(credentials: str, needs_tags: bool) -> None:
    advice = " ".join(init(f"{AWS} --aws-assume-role arn:aws:iam::012345678989:role/dns {credentials}").err.split())

    assert "that role's trust policy" in advice
    assert ("sts:AssumeRole and sts:TagSession" in advice) is needs_tags
