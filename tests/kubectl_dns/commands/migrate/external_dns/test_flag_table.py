"""The table of flags agrees with itself, with the translation, and with the rest of the product."""

from collections import Counter
from functools import cache

import pytest
import yaml

from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.providers.aws import MISSING_ACTIONS
from kubectl_dns.commands.migrate.external_dns.reading.charts import BITNAMI_DEFAULTS, CHARTS
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at
from kubectl_dns.commands.migrate.external_dns.table import providers
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS, SECTIONS, VARIABLES, row_of
from kubectl_dns.commands.migrate.external_dns.table.rows import Takes
from kubectl_dns.commands.migrate.external_dns.translation import PROVIDERS
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS
from libdnsapi.rules.pipeline_filters import SOURCE_NAMES
from tests.docs.pages import PERMISSIONS, granted
from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    AWS,
    BASES,
    NEWEST,
    SAMPLES,
    VALUES,
    WITNESS,
    Translated,
    deployment,
    translated,
    variables,
)

SOURCES = [f"--source={name}" for name in SOURCE_NAMES]


@cache
def unchanged(arguments: tuple[str, ...]) -> tuple[str, Translated]:
    text = yaml.safe_dump(deployment(*arguments, *SOURCES, image=NEWEST))
    return text, translated(text, options=WITNESS)


def test_no_name_has_two_rows() -> None:
    rows = [*(row for rows in SECTIONS.values() for row in rows), *providers.VARIABLES]
    counts = Counter(name for row in rows for name in row.names.split())

    assert [name for name, count in counts.items() if count > 1 or name.startswith(providers.OTHER_PROVIDERS)] == []


def test_rows_and_charts_name_only_what_exists() -> None:
    of_charts = {flag for chart in CHARTS.values() for flag in (*chart.flags.values(), *chart.defaults)}
    of_charts |= {flag for defaults in BITNAMI_DEFAULTS.values() for flag in defaults}
    conditions = {row.only for row in (*FLAGS.values(), *VARIABLES.values())}

    assert [flag for flag in of_charts if row_of(flag) is providers.UNKNOWN] == []
    assert [one for one in conditions if not any(name.startswith(one) for name in (*SOURCE_NAMES, *PROVIDERS))] == []
    assert PROVIDERS.keys() == PIPELINE_PROVIDERS.keys()


@pytest.mark.slow
@pytest.mark.parametrize("flag", FLAGS)
def test_a_flag_is_named_and_does_what_its_row_says(flag: str) -> None:
    row = FLAGS[flag]
    needed = ("--default-targets=192.0.2.1",) if flag == "force-default-targets" else ()
    base, before = unchanged((*BASES.get(row.only, AWS), *needed))
    value = VALUES.get(flag, "true" if row.takes is Takes.NOTHING else "other")
    after = translated(base, options=f"{WITNESS} --set {flag}={value}")

    assert f"--{flag} (from --set)" in after.report
    needs_attention = row.outcome in {SettingOutcome.WIDER, SettingOutcome.REFUSED} or flag.startswith("regex-domain")
    assert after.status == int(needs_attention)
    if row.outcome is SettingOutcome.REFUSED:
        assert after.out == ""
    elif row.outcome is not SettingOutcome.TRANSLATED or row.is_secret:
        assert (after.spec, after.values) == (before.spec, before.values)
    else:
        old, new = (at({"spec": one.spec, **one.values}, row.text) for one in (before, after))
        assert new not in (None, old)


@pytest.mark.parametrize("variable", VARIABLES)
def test_a_variable_is_named(variable: str) -> None:
    done = translated(deployment(*BASES.get(VARIABLES[variable].only, AWS), env=variables(**{variable: "eu-west-1"})))

    assert f"{variable}: {VARIABLES[variable].words}" in done.report


def test_the_samples_use_every_translated_flag() -> None:
    used = str(SAMPLES).replace("--no-", "--")
    translated_flags = {
        name for name, row in FLAGS.items() if row.outcome is SettingOutcome.TRANSLATED and not row.is_secret
    }

    assert {name for name in translated_flags if f"--{name}" not in used} == {"txt-suffix", "rfc2136-min-ttl"}


def test_the_missing_actions_complete_the_policy_of_external_dns_for_adopted_zones() -> None:
    theirs = {"ChangeResourceRecordSets", "ListResourceRecordSets", "ListHostedZones"}
    unused = {"CreateHostedZone", "DeleteHostedZone"}
    missing = {one.removeprefix("route53:"): part for part, actions in MISSING_ACTIONS.items() for one in actions}

    assert missing == {
        name: one.rpartition(":")[2] for name, one in granted(PERMISSIONS).items() if name not in theirs | unused
    }
