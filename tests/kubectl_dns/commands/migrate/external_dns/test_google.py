"""What an ExternalDNS at Google Cloud DNS becomes."""

import pytest

from tests.kubectl_dns.commands.migrate.external_dns.installations import GOOGLE, deployment, translated, variables

LINKED = "external-dns@acme-dns-prod.iam.gserviceaccount.com"


def test_workload_identity_is_opened_for_the_pipelines_namespace_and_keeps_its_link() -> None:
    workload = deployment(*GOOGLE)
    workload["spec"]["template"]["metadata"] = {"annotations": {"iam.gke.io/gcp-service-account": LINKED}}
    done = translated(workload, options="--pipeline-namespace dns")

    assert (done.status, "credentialsRef" in done.spec, done.spec["defaults"]) == (0, False, {"ttl": 300})
    assert done.values["google"] == {
        "enabled": True,
        "settings": {"runtimeIdentityNamespaces": ["dns"]},
        "serviceAccount": {"annotations": {"iam.gke.io/gcp-service-account": LINKED}},
    }
    assert f"add-iam-policy-binding {LINKED}" in done.report


def test_a_key_file_becomes_a_secret() -> None:
    workload = deployment(*GOOGLE, env=variables(GOOGLE_APPLICATION_CREDENTIALS="/etc/secrets/credentials.json"))
    done = translated(workload, options="--pipeline-namespace dns")

    assert done.values["google"] == {"enabled": True, "settings": {"secretNamespaces": ["dns"]}}
    assert f"generic {done.spec['credentialsRef']['name']} --namespace dns --from-file=key.json=FILE" in done.report


@pytest.mark.parametrize(("given", "visibility"), [("", "public"), ("public", "public"), ("private", "private")])
def test_the_pipeline_has_one_visibility_and_the_report_says_if_that_is_less(given: str, visibility: str) -> None:
    done = translated(deployment(*GOOGLE, f"--google-zone-visibility={given}"))

    assert done.spec["config"] == {"google-project": "acme-dns-prod", "google-zone-visibility": visibility}
    assert ("private managed zones" in done.report) == (not given)


@pytest.mark.parametrize(
    ("arguments", "words"),
    [
        ((), "used the project of its cluster. Add --set google-project=ID"),
        (("--google-project=123456789012",), "not its name or number"),
        (("--google-project=acme-dns-prod", "--google-zone-visibility=both"), "must be public or private"),
    ],
)
def test_a_project_or_a_visibility_is_never_guessed(arguments: tuple[str, ...], words: str) -> None:
    done = translated(deployment("--provider=google", "--source=ingress", *arguments))

    assert (done.status, done.out) == (1, "")
    assert words in done.report


@pytest.mark.parametrize("key", [{}, {"serviceAccountSecret": "dns"}, {"serviceAccountKey": "hunter2"}], ids=str)
def test_the_values_of_bitnami_say_whether_there_is_a_key(key: dict[str, str]) -> None:
    done = translated({"provider": "google", "google": {"project": "acme-dns-prod", **key}}, options="--chart bitnami")

    assert (done.spec["config"]["google-project"], "credentialsRef" in done.spec) == ("acme-dns-prod", bool(key))
    assert "hunter2" not in done.out + done.report
