"""Our tables know every flag, chart value and property in the source of ExternalDNS.

It is a pinned release. `make interop-tables SOURCE=latest` takes the newest one, and fails with what our tables lack.
"""

import os
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from e2e.toolchain.externaldns import find_source
from kubectl_dns.commands.migrate.external_dns.reading import chart_versions
from kubectl_dns.commands.migrate.external_dns.reading.charts import CHARTS, OFFICIAL_WITHOUT_FLAG
from kubectl_dns.commands.migrate.external_dns.request import OFFICIAL
from kubectl_dns.commands.migrate.external_dns.table import providers
from kubectl_dns.commands.migrate.external_dns.table.clouds import OTHER_NAMES
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS, row_of
from kubectl_dns.commands.migrate.external_dns.table.rows import Takes
from kubectl_dns.commands.migrate.external_dns.translation import PROVIDERS
from libdnsapi.sources.kinds.dnsendpoint.evaluation import PROPERTIES

pytestmark = pytest.mark.needs("go")

BUILT_IN = ("aws", "azure", "cloudflare", "google", "rfc2136")
REFUSED_PROVIDERS = {"aws-sd"}
COMMA_SEPARATED_FLAGS = {"namespace", "managed-record-types", "exclude-record-types"}
"""The flags that `migrate` splits at commas because ExternalDNS does."""
UNSUPPORTED_PROPERTIES = {
    *(f"aws/geoproximity-{part}" for part in ("region", "bias", "coordinates", "local-zone-group")),
    *("azure/tags", "azure/metadata-", "azure/metadata-keys"),
    *("cloudflare/custom-hostname", "cloudflare/region-key"),
    "record-type",
}
"""The manual says that these have no effect."""


def compare_flags(source: Path) -> Iterator[str]:
    """Read the page of flags, which ExternalDNS generates from its parser."""
    page = (source / "docs/flags.md").read_text()
    rows = re.findall(r"^\| `--(\[no-\])?([a-z0-9-]+).*?` *\|(.*)$", page, re.MULTILINE)
    helps = {name: words for _, name, words in rows}
    assert {"provider", "source", "dry-run"} <= helps.keys(), "the page of flags has a new form"

    for negation, name, words in rows:
        if row_of(name) is providers.UNKNOWN:
            yield f"--{name} has no row"
        elif name in FLAGS and bool(negation) != (FLAGS[name].takes is Takes.NOTHING):
            yield f"--{name} is a switch for only one of the two programs"
        if "or as a comma-separated list" in words and name not in COMMA_SEPARATED_FLAGS:
            yield f"--{name} is not split at commas"

    (choices,) = re.findall(r"options: ([^)]+)", helps["provider"])
    for name in set(choices.split(", ")) - {*PROVIDERS, *OTHER_NAMES, *REFUSED_PROVIDERS}:
        yield f"--provider={name} is not known"


def compare_chart(source: Path) -> Iterator[str]:
    folder = source / "charts/external-dns"
    ours = CHARTS[OFFICIAL]
    about = yaml.safe_load((folder / "Chart.yaml").read_text())
    version = tuple(map(int, about["version"].split(".")))
    tag = chart_versions.convert_values({}, version, []).get("image", {}).get("tag")
    if tag != f"v{about['appVersion']}":
        yield f"the chart {about['version']} has the image v{about['appVersion']}, and our table says {tag}"

    keys = yaml.safe_load((folder / "values.yaml").read_text()).keys()
    for key in keys - ours.keys - OFFICIAL_WITHOUT_FLAG:
        yield f"the value {key} is not known"

    template = (folder / "templates/deployment.yaml").read_text()
    arguments = template.partition(" args:\n")[2].partition(" ports:\n")[0]
    in_arguments = set(re.findall(r"\.Values\.(\w+)", arguments))
    assert {"policy", "extraArgs"} <= in_arguments, "the chart's Deployment has a new form"
    for key in in_arguments - ours.keys:
        yield f"the value {key} becomes a flag, and is not translated"

    # A value stands in the line of its flag, or in the condition or loop above it.
    pairs = re.findall(r"(?:if|range) \.Values\.(\w+) }}\n *- --([a-z-]+)", arguments)
    pairs += [(key, flag) for flag, key in re.findall(r"--([a-z-]+)={{ \.Values\.(\w+) }}", arguments)]
    for key, flag in pairs:
        if key not in ours.others and ours.flags.get(key) != flag:
            yield f"the value {key} becomes --{flag}"


def compare_properties(source: Path) -> Iterator[str]:
    """Read the names that ExternalDNS gives to the properties of all providers, and of those that are built in here."""
    folders = ["endpoint", "source/annotations", *(f"provider/{name}" for name in BUILT_IN)]
    names: set[str] = set()
    for folder in folders:
        for file in (source / folder).glob("*.go"):
            if file.name.endswith("_test.go"):
                continue
            text = file.read_text()
            names.update(re.findall(rf'[=:] +"((?:{"|".join(BUILT_IN)})/[a-z-]+)"', text))
            names.update(re.findall(r'\b[pP]roviderSpecific\w+ += "([^"]+)"', text))
    assert {"alias", "aws/weight", "cloudflare/proxied"} <= names, "the properties are declared in a new way"

    for name in names - PROPERTIES - UNSUPPORTED_PROPERTIES:
        yield f"the property {name} is not known"


def test_our_tables_know_the_flags_the_chart_and_the_properties_of_external_dns() -> None:
    source = find_source(os.environ.get("EXTERNAL_DNS_SOURCE", ""))

    gaps = [*compare_flags(source), *compare_chart(source), *compare_properties(source)]

    assert not gaps, "\n".join(sorted(gaps))
