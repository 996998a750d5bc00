"""A plan shows the result of each change, and conflicts between changes."""

from dataclasses import replace
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.plan import markdown, pipelines
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.plans import changes, existing_records, manifests, offline, replies, texts
from kubectl_dns.shared.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.manifests import Manifests
from kubectl_dns.shared.plans.providers import ProviderContracts
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.advice.admission_warnings import NOT_ACCEPTED_NOW, refusal
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION
from tests.apiserver.manifests import PROVIDER, RECORD_SET, ZONE, changed
from tests.kubectl_dns.commands.plan.changes import DOMAINS, HOLDER, ZONE_KEY, change, taken, together
from tests.kubectl_dns.name_server import serving


def written(folder: Path, *documents: Document) -> str:
    file = folder / "records.yaml"
    file.write_text(yaml.safe_dump_all(documents))
    return str(folder)


def test_manifests_are_compared_and_checked_without_a_cluster(tmp_path: Path) -> None:
    (tmp_path / "old").mkdir()
    (tmp_path / "new").mkdir()
    api, gone = (changed(RECORD_SET, metadata__name=name, spec__name=name) for name in ("api", "gone"))
    bad = changed(api, metadata__name="bad", spec__name="bad", spec__a__addresses=["192.0.2.999"])
    deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "x"}}
    old = manifests.read([written(tmp_path / "old", RECORD_SET, api, gone)], "default")
    edited = changed(RECORD_SET, spec__ttl=60)
    new = manifests.read([written(tmp_path / "new", edited, api, bad, deployment)], "default")
    found = {one.key.name: one for one in offline.compared(new, old)}

    assert {name: (one.action, one.verdict) for name, one in found.items()} == {
        "www": (PlannedAction.CHANGE, PlanVerdict.ACCEPTED),
        "api": (PlannedAction.NONE, PlanVerdict.ACCEPTED),
        "bad": (PlannedAction.CREATE, PlanVerdict.REFUSED),
        "gone": (PlannedAction.DELETE, PlanVerdict.ACCEPTED),
    }
    assert "a.addresses" in found["bad"].notes[0]
    assert new.others == 1
    assert texts.summary([*found.values()]) == "1 to change, 1 to delete, 1 refused, 1 unchanged."


@pytest.mark.parametrize(
    ("second", "verdict"),
    [
        (change(PlannedAction.CREATE, "other", "team-b"), PlanVerdict.REFUSED),
        (change(PlannedAction.CREATE, "other", type="CNAME", cname={"target": "x.example"}), PlanVerdict.REFUSED),
        (change(PlannedAction.CREATE, "other", type="AAAA"), PlanVerdict.ACCEPTED),
        (change(PlannedAction.CREATE, "other", name="api"), PlanVerdict.ACCEPTED),
    ],
)
def test_two_manifests_that_want_one_name_are_found(second: PlannedChange, verdict: PlanVerdict) -> None:
    first, judged = together([change(PlannedAction.CREATE), second])

    assert (first.verdict, judged.verdict) == (PlanVerdict.ACCEPTED, verdict)


@pytest.mark.parametrize(
    ("provider", "types", "verdict"),
    [
        ("cloudflare", ("CNAME", "TXT"), PlanVerdict.ACCEPTED),
        ("cloudflare", ("MX", "CNAME"), PlanVerdict.ACCEPTED),
        ("cloudflare", ("CNAME", "AAAA"), PlanVerdict.REFUSED),
        ("cloudflare", ("NS", "TXT"), PlanVerdict.REFUSED),
        ("route53", ("CNAME", "TXT"), PlanVerdict.REFUSED),
        ("rfc2136", ("CNAME", "TXT"), PlanVerdict.REFUSED),
    ],
)
def test_the_provider_decides_which_types_share_a_name(
    provider: str, types: tuple[str, str], verdict: PlanVerdict
) -> None:
    ref = {"name": f"{provider}.dns.appthrust.io", "version": "v1alpha1"}
    pair = [change(PlannedAction.CREATE, type_.lower(), type=type_, provider=ref) for type_ in types]

    assert together(pair)[1].verdict is verdict


@pytest.mark.parametrize(("policy", "said"), [("Delete", " without a gap."), ("Retain", ": use kubectl dns move")])
def test_a_name_that_moves_to_another_namespace_is_not_refused(policy: str, said: str) -> None:
    stored = changed(HOLDER, metadata__annotations={DELETION_POLICY_ANNOTATION: policy})
    moved = taken(change(PlannedAction.CREATE, "mine", "team-b"))
    _, judged = together([replace(change(PlannedAction.DELETE), stored=RecordSet.read(stored)), moved])

    assert judged.verdict is PlanVerdict.ACCEPTED
    assert "moves here from team-a/www" in judged.notes[0]
    assert judged.notes[0].endswith(said)


def test_a_rename_within_a_namespace_has_no_gap() -> None:
    moved = taken(change(PlannedAction.CREATE, "renamed"))
    _, judged = together([change(PlannedAction.DELETE), moved])

    assert (judged.verdict, judged.notes) == (PlanVerdict.ACCEPTED, ())


@pytest.mark.parametrize(
    ("cause", "verdict"),
    [
        ("team-a/www", PlanVerdict.ACCEPTED),
        ("team-a/www.v6", PlanVerdict.REFUSED),
        ("spec.ttl: must be at least 1", PlanVerdict.REFUSED),
    ],
)
@pytest.mark.parametrize("type_", ["A", "CNAME"])
def test_a_deletion_ends_only_the_refusal_that_it_causes(type_: str, cause: str, verdict: PlanVerdict) -> None:
    successor = change(PlannedAction.CREATE, "successor", type=type_)
    successor = successor.refused(cause) if cause.startswith("spec") else taken(successor, cause)
    _, judged = together([change(PlannedAction.DELETE), successor])

    assert judged.verdict is verdict


@pytest.mark.parametrize("verdict", [PlanVerdict.ACCEPTED, PlanVerdict.UNKNOWN])
def test_a_new_type_that_is_not_refused_keeps_its_verdict_and_notes(verdict: PlanVerdict) -> None:
    successor = replace(change(PlannedAction.CREATE, "successor", type="CNAME"), verdict=verdict, notes=("a note",))

    assert together([change(PlannedAction.DELETE), successor])[1] == successor


def test_only_the_key_of_a_warning_says_whose_deletion_ends_a_conflict() -> None:
    message = "A www in Zone team-a/www belongs to RecordSet team-b/other."
    warning = f"{NOT_ACCEPTED_NOW}RecordSetConflict (team-b/other): {message}"
    successor = replies.add_preview(change(PlannedAction.CREATE, "successor"), [warning], webhook=True)

    _, judged = together([change(PlannedAction.DELETE), successor])

    assert (judged.verdict, judged.notes) == (PlanVerdict.REFUSED, (message,))


@pytest.mark.parametrize("start", ["", "LaterReason (team-a/www): "])
def test_a_refusal_without_a_known_reason_gets_no_verdict(start: str) -> None:
    message = "A www in Zone team-a/example-com belongs to RecordSet team-a/www."
    warning = f"{NOT_ACCEPTED_NOW}{start}{message}"
    successor = replies.add_preview(change(PlannedAction.CREATE, "successor"), [warning], webhook=True)

    _, judged = together([change(PlannedAction.DELETE), successor])

    assert (judged.verdict, judged.notes[0]) == (PlanVerdict.UNKNOWN, message)


def test_a_namespace_in_the_files_does_not_undo_a_refusal_without_a_known_reason() -> None:
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team-a"}}
    files = manifests.parsed([("files", yaml.safe_dump_all([namespace, RECORD_SET]))], "team-a")
    tried = replies.add_preview(change(PlannedAction.CREATE), [f"{NOT_ACCEPTED_NOW}it is late"], webhook=True)

    (checked,) = offline.rechecked([tried], files, ProviderContracts(), PlanContext(files, Manifests()), webhook=True)

    assert (checked.verdict, checked.notes[0]) == (PlanVerdict.UNKNOWN, "it is late")


def test_many_deletions_may_have_to_be_confirmed() -> None:
    gone = [change(PlannedAction.DELETE, f"x{number}") for number in range(101)]

    assert list(changes.warn_of_mass_deletions(gone[1:])) == []
    assert list(changes.warn_of_mass_deletions(gone)) == [
        "101 deletions in Zone team-a/example-com: its owner may have to confirm them."
    ]


def test_markdown_begins_with_its_mark_and_says_nothing_where_nothing_changes() -> None:
    same = replace(change(PlannedAction.CREATE), action=PlannedAction.NONE)

    assert markdown.comment([same], DOMAINS, [], "prod", 1000) == "<!-- dnsapi plan: prod -->\n"


def test_markdown_is_cut_to_what_a_comment_takes_and_stays_whole() -> None:
    many = [change(PlannedAction.CREATE, f"x{number}", name=f"x{number}") for number in range(500)]
    text = markdown.comment(many, DOMAINS, [], "prod", 5000)

    assert len(text) <= 5000
    assert text.startswith("<!-- dnsapi plan: prod -->\n\n**DNS:** 500 to create")
    assert text.count("<details>") == text.count("</details>") == 1
    assert "The rest is cut off" in text


def test_a_new_name_that_has_an_answer_already_is_noted() -> None:
    new, free = change(PlannedAction.CREATE), change(PlannedAction.CREATE, "free", name="free")
    adopted = change(PlannedAction.CREATE, "old", adoption={"enabled": True})
    with serving({("www.example.com", "A"): ["203.0.113.9"]}) as server:
        found = existing_records.add_answer_notes(
            [new, free, adopted], DOMAINS, {ZONE_KEY: [server]}, PlanContext(Manifests(), Manifests())
        )

    assert "already answers 203.0.113.9" in found[0].notes[0]
    assert [one.notes for one in found[1:]] == [(), ()]


def test_refusals_of_every_release_are_recognised() -> None:
    assert refusal("This RecordSet will not be accepted now: it is late") == "it is late"
    assert refusal("This RecordSet will not be accepted now: TooLate (a/b): it is late") == "it is late"
    assert refusal("The Zone stays until 1 RecordSet is deleted: a/b") is None


def test_the_note_of_a_pipeline_without_a_name_has_only_its_namespace(tmp_path: Path) -> None:
    pipeline = {"apiVersion": manifests.OTHER_KINDS["DNSProvider"], "kind": "DNSProvider", "spec": {}}
    new = manifests.read([written(tmp_path, pipeline)], "team-a")

    (change,) = pipelines.find_changes(None, new, Manifests())

    assert change.describe() == "DNSProvider team-a may be new or changed."


def test_a_zone_is_checked_too(tmp_path: Path) -> None:
    wrong = changed(ZONE, spec__provider={**PROVIDER, "version": ""}, spec__domainName="")
    new = manifests.read([written(tmp_path, wrong)], "default")

    assert [one.verdict for one in offline.compared(new, manifests.Manifests())] == [PlanVerdict.REFUSED]


@pytest.mark.parametrize(
    ("changes_", "told"),
    [
        ({"spec__ttl": "300"}, "spec.ttl: must be 300, without quotes"),
        ({"spec__a__adresses": ["192.0.2.1"]}, "spec.a.adresses: there is no such field"),
        ({"metadata__name": "Www"}, "metadata.name: only lower case letters"),
    ],
)
def test_what_the_api_server_would_refuse_is_refused_without_it(
    tmp_path: Path, changes_: dict[str, object], told: str
) -> None:
    new = manifests.read([written(tmp_path, changed(RECORD_SET, **changes_))], "default")
    (found,) = offline.compared(new, manifests.Manifests())

    assert found.verdict is PlanVerdict.REFUSED
    assert found.notes[0].startswith(told)


def test_a_manifest_that_cannot_be_read_is_told_with_its_likely_cause(tmp_path: Path) -> None:
    (tmp_path / "records.yaml").write_text("```\nkind: RecordSet\n```\n")

    with pytest.raises(CommandError) as told:
        manifests.read([str(tmp_path)], "default")

    assert "Line 1 is a code fence of Markdown" in told.value.hints[0]
