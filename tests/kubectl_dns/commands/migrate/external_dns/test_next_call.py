"""The first call names everything that is missing, so the command that it prints succeeds."""

import re
import subprocess
from pathlib import Path

import pytest
import yaml

from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    AWS,
    AZURE,
    BIND,
    CLOUDFLARE,
    GOOGLE,
    GUID,
    ROLE,
    Document,
    deployment,
    from_secret,
    variables,
    with_sidecar,
)

ANSWERS = {
    "AWS_ACCOUNT_ID": "123456789012",
    "IMAGE_TAG": "v0.20.0",
    "NAME/TYPE": "_dnsapi/TXT",
    "OFFICIAL_OR_BITNAMI": "official",
    "ROLE": ROLE,
    **dict.fromkeys(("DOMAIN", "RFC2136_ZONE"), "example.com"),
    **dict.fromkeys(("AZURE_SUBSCRIPTION_ID", "AZURE_TENANT_ID", "AZURE_CLIENT_ID"), GUID),
}
UNKNOWN = ("--domain-filter=${DOMAIN}", "--txt-owner-id=$(OWNER)", "--txt-prefix={{ prefix }}", "--registry=noop")


def first(folder: Path, documents: list[Document], *options: str) -> Ended:
    (file := folder / "it's a $file.yaml").write_text(yaml.safe_dump_all(documents))
    return called("migrate", "external-dns", "--offline", "-f", file, *options)


def second(done: Ended, *, fills: bool = True) -> Ended:
    """Let a shell split the printed command, and run it."""
    command = done.err.partition("and run:\n")[2].partition(" migrate ")[2]
    if fills:
        command = re.sub(r"<([A-Z0-9_/]+)>", lambda one: ANSWERS.get(one[1], f"value-{one.start()}"), command)
    words = subprocess.run(["sh", "-c", f"printf '%s\\n' {command}"], capture_output=True, text=True, check=True)  # noqa: S603, S607 — the quoting is under test
    return called("migrate", *words.stdout.splitlines())


@pytest.mark.parametrize(
    "documents",
    [
        *([deployment(*base[:2], *UNKNOWN)] for base in (AWS, AZURE, BIND, CLOUDFLARE, GOOGLE)),
        [deployment(*AWS[:2], *UNKNOWN, env=variables(AWS_ROLE_ARN="${ROLE}"), name="${APP}")],
        [with_sidecar(*UNKNOWN, "--domain-filter=b.test", env=[from_secret("A", "${NAME}", "a")])],
        [{"provider": {"name": "pdns"}, "domainFilters": ["k8s.${DOMAIN}"]}],
        [{"provider": "cloudflare", "domainFilters": ["${DOMAIN}"]}],
        [with_sidecar(), deployment(*AWS[:2], *UNKNOWN, name="a"), deployment(*GOOGLE[:2], name="b")],
    ],
)
def test_the_second_call_succeeds(tmp_path: Path, documents: list[Document]) -> None:
    done = second(first(tmp_path, documents, "--protect", "--set", "label-filter=a in (b, c),!d"))

    specs = [one["spec"] for one in yaml.safe_load_all(done.out)]
    assert done.status == 0, done.err
    assert [(one["labelFilter"], one["protection"]) for one in specs] == [("a in (b, c),!d", {})] * len(documents)
    assert ("adoption: Matching" in " ".join(done.err.split())) is ("noop" in str(documents))


def test_variables_of_the_same_name_in_two_pods_get_their_own_values(tmp_path: Path) -> None:
    flags = (*CLOUDFLARE, "--zone-id-filter=$(ID)")
    done = second(first(tmp_path, [deployment(*flags, name=one, env=[from_secret("ID", one, "id")]) for one in "ab"]))

    assert len({one["spec"]["zoneIDFilter"][0] for one in yaml.safe_load_all(done.out)}) == 2


def test_a_blank_is_never_taken_for_a_value(tmp_path: Path) -> None:
    done = second(first(tmp_path, [deployment(*AWS, "--txt-owner-id=$(OWNER)")]), fills=False)

    assert (done.status, done.err) == (2, "error: the command still has blanks: replace <OWNER>\n")


def test_the_command_repeats_no_secret(tmp_path: Path) -> None:
    secrets = ("--var=KEY=hunter2", "--set=rfc2136-tsig-secret=hunter2", "--set=pdns-api-key=hunter2")
    address = "--set=webhook-provider-url=http://a:hunter2@localhost"
    done = first(tmp_path, [deployment(*BIND[:2], "--rfc2136-tsig-secret=$(KEY)")], *secrets, address)

    assert ("hunter2" in done.err, done.err.count("<AS_BEFORE>")) == (False, 4)


@pytest.mark.parametrize("option", ["--var=PASSWORD", "--set=pdns-api-key"])
def test_a_secret_is_hidden_although_a_public_flag_has_the_same_text(tmp_path: Path, option: str) -> None:
    done = first(tmp_path, [deployment(*AWS[:2], "--txt-owner-id=homelab")], f"{option}=homelab")

    assert ("=homelab" in done.err, "<AS_BEFORE>" in done.err) == (False, True)


def test_values_may_have_colons_and_angle_brackets(tmp_path: Path) -> None:
    done = first(tmp_path, [deployment(*CLOUDFLARE)], "--var=KEY=a:<B>", "--set=cloudflare-record-comment=by: <OPS>")

    assert (done.status, "by: <OPS>" in done.out) == (0, True)


def test_no_command_gives_up_encryption(tmp_path: Path) -> None:
    said = first(tmp_path, [deployment(*BIND[:2], "--rfc2136-use-tls")]).expect(1).err

    assert "--rfc2136-use-tls: updates and transfers are signed, but not encrypted" in said
    assert "--offline" not in said


def test_an_option_for_a_deployment_that_is_not_there_is_an_error(tmp_path: Path) -> None:
    assert first(tmp_path, [deployment(*AWS)], "--set", "other:policy=sync").status == 2
