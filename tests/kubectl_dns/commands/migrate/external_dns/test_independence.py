"""In a call with several deployments, each pipeline selects what it would select alone."""

import random

import pytest

from kubectl_dns.commands.migrate.external_dns import chart_values
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.drafting import drafted, printed
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.search import find_in_files
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS
from kubectl_dns.commands.migrate.external_dns.table.rows import Takes
from kubectl_dns.commands.migrate.external_dns.target import Target
from libdnsapi.rules.pipeline_filters import SOURCE_NAMES
from tests.kubectl_dns.commands.migrate.external_dns.installations import BASES, VALUES, Document, deployment

REQUEST = Request(witnesses=["example.com=_dnsapi/TXT", "example.org=_dnsapi/TXT"])
TRANSLATED = [name for name, row in FLAGS.items() if row.outcome is SettingOutcome.TRANSLATED and name != "provider"]
OF_ZONES = {"zones", "config", "credentialsRef", "allowedNamespaces", "allowedRecords", "protection"}
READ_BY = {"traefik": "traefik-proxy", "openshift": "openshift-route"}
CONFLICTS = {"Zones", "--fqdn-template", "--combine-fqdn-annotation", "--ignore-hostname-annotation"}
CONFLICTS |= {"--openshift-router-name", "--traefik-enable-legacy", "--traefik-disable-new"}


def drawn(chance: random.Random, name: str, flag: str, *, has_flag: bool) -> Document:
    """Return a deployment on which a flag would have an effect."""
    only = FLAGS[flag].only
    sources = [*chance.sample(SOURCE_NAMES, 2), *(one for one in SOURCE_NAMES if only and one.startswith(only))]
    flags = [*chance.sample(TRANSLATED, 4), *[flag] * has_flag]
    values = {one: "true" if FLAGS[one].takes is Takes.NOTHING else chance.choice("xy") for one in flags}
    base = BASES.get(only) or chance.choice([*BASES.values()])
    return deployment(
        *(one for one in base if one[2:].partition("=")[0] not in flags),
        *(f"--source={one}" for one in sources),
        *(f"--{one}={VALUES.get(one, value)}" for one, value in values.items()),
        name=name,
        image=f"external-dns:{chance.choice(('v0.18.0', 'v0.20.0', 'v0.22.0', 'latest'))}",
    )


def call(*documents: Document) -> tuple[dict[str, Draft], Document]:
    drafts = drafted(find_in_files(documents, None, REQUEST), REQUEST, Target())
    return {one.name: one for one in drafts}, chart_values.joined(printed(drafts), Target()) if printed(drafts) else {}


def selection(draft: Draft, values: Document) -> Document:
    """Return the pipeline's own filters, with every setting of the controller that reaches its sources."""
    sources, settings = draft.spec["sources"], values["sources"]["settings"]
    unread = tuple(start for start, source in READ_BY.items() if source not in sources)
    return {
        **{key: value for key, value in draft.spec.items() if key not in OF_ZONES},
        **{key: value for key, value in settings.items() if not key.startswith(unread)},
        "source": {*sources} & {*settings["source"]},
    }


@pytest.mark.sample(40)
@pytest.mark.slow
@pytest.mark.parametrize("flag", FLAGS)
def test_a_pipeline_selects_what_it_would_alone_or_is_refused_for_a_named_conflict(flag: str) -> None:
    for seed in range(6 if flag in TRANSLATED else 1):
        chance = random.Random(f"{flag} {seed}")  # noqa: S311 — repeatable examples
        names = chance.sample("abc", chance.randint(2, 3))
        documents = {name: drawn(chance, name, flag, has_flag=name == min(names) or seed % 3 == 2) for name in names}
        together, values = call(*documents.values())
        for name, draft in together.items():
            alone, own_values = call(documents[name])
            if alone[name].has(SettingOutcome.REFUSED):
                assert draft.has(SettingOutcome.REFUSED), seed
            elif draft.has(SettingOutcome.REFUSED):
                assert {
                    one.subject.split()[0] for one in draft.notes if one.outcome is SettingOutcome.REFUSED
                } <= CONFLICTS, seed
            else:
                assert selection(draft, values) == selection(alone[name], own_values), seed
                config, own = (one.spec.get("config", {}).items() for one in (draft, alone[name]))
                assert config <= own if "zones" in draft.spec else config == own, seed
