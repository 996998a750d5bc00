"""A plan says what the engine will do with an existing record, and each message gives a step that works."""

import json
import re
from collections.abc import Callable
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zoneclass import ZONE_CLASSES
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, LIST_UNMANAGED_ANNOTATION, SHARED_TAG
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.publishing import Publishing, ingress
from tests.kubectl_dns.whole_zone.running import (
    ADOPTS,
    NEW,
    OLD,
    OVERWRITES,
    ZONE,
    record_set,
    states,
    stranger,
)

Publish = Callable[..., Publishing]
WWW = stranger("www", "A", OLD)
OWNER = ZONE.namespace
BY_MARKER = ADOPTS | {"marker": {"txtOwnerId": "old"}}


def test_the_plan_of_an_import_adopts_and_changes_no_answer(publish: Publish) -> None:
    running = publish(WWW, stranger("mail", "MX", "10 mx.example.net."), protection={})
    imported = list(yaml.safe_load_all(called("import", f"--zone={ZONE}").out))

    text = running.plan(*imported)
    markdown = running.plan(*imported, options=("-omarkdown",))
    told = json.loads(running.plan(*imported, options=("-ojson",)).out)
    running.apply(*imported)

    assert (text.status, text.err) == (0, "2 to adopt; no answer changes. 0 unchanged.\n")
    assert f"  = www.example.com A  300 {OLD}  ({OWNER}/www.example.com-a)  to adopt; no answer changes\n" in text.out
    assert ("**Adopted**" in markdown.out, "**Created**" in markdown.out) == (True, False)
    assert (told["summary"]["adopt"], told["summary"]["create"]) == (2, 0)
    assert {(change["action"], change["adoption"]) for change in told["changes"]} == {("adopt", "equal")}
    assert (states(), running.route53.batches) == ({"www": "Live", "mail": "Live"}, [])


CASES = {
    "equal": (OWNER, OLD, {"adoption": ADOPTS}, "equal"),
    "unasked": (OWNER, OLD, {}, "add `adoption: {enabled: true}`"),
    "unasked-other": (OWNER, NEW, {}, f"kubectl dns take-over unasked-other.example.com --namespace {OWNER}"),
    "value": (OWNER, NEW, {"adoption": ADOPTS}, "It has other values"),
    "ttl": (OWNER, OLD, {"adoption": ADOPTS, "ttl": 3600}, "It has ttl 300, not 3600"),
    "overwritten": (OWNER, NEW, {"adoption": OVERWRITES}, "overwrites"),
    "team": ("team-a", OLD, {"adoption": ADOPTS}, f"kubectl annotate zone {ZONE.name} --namespace {OWNER}"),
    "team-other": ("team-a", NEW, {"adoption": ADOPTS}, "kubectl dns take-over"),
    "marked": (OWNER, OLD, {"adoption": BY_MARKER}, "Cannot tell whether a marker"),
    "gone": (OWNER, OLD, {"adoption": ADOPTS}, "no such record to adopt"),
    "gone-created": ("team-a", OLD, {"adoption": ADOPTS | {"whenMissing": "Create"}}, ""),
}
"""By name: the RecordSet's namespace, its address, its other fields, and the plan's `adoption` or a part of a note."""


def test_a_plan_refuses_exactly_the_adoptions_that_fail(publish: Publish) -> None:
    existing = [stranger(name, "A", OLD) for name in CASES if not name.startswith("gone")]
    marker = stranger("a-marked", "TXT", '"heritage=external-dns,external-dns/owner=old"')
    running = publish(*existing, marker, protection={})
    manifests = [record_set(case[0], name, "A", case[1], **case[2]) for name, case in CASES.items()]

    changes = json.loads(running.plan(*manifests, options=("-ojson",)).out)["changes"]
    running.apply(*manifests)

    after = states()
    for (name, (*_, said)), change in zip(CASES.items(), changes, strict=True):
        assert (change["verdict"] == "accepted") == (after[name] == "Live"), name
        assert said == change.get("adoption", "") or said in " ".join(change["notes"]), name
        assert "adopts nothing until" not in " ".join(change["notes"]), name
    assert sorted(name for name in after if after[name] == "Live") == ["equal", "gone-created", "marked", "overwritten"]


@pytest.mark.parametrize("adoption", [ADOPTS, OVERWRITES], ids=["equal", "overwrites"])
@pytest.mark.parametrize("is_listed", [True, False])
def test_a_team_is_advised_a_confirmation_before_a_permission(
    publish: Publish, adoption: dict, *, is_listed: bool
) -> None:
    running = publish(WWW, protection={})
    if not is_listed:
        running.annotate(LIST_UNMANAGED_ANNOTATION, None)
    manifest = record_set("team-a", "www", "A", OLD, adoption=adoption)

    planned = running.plan(manifest).out
    running.apply(manifest)
    explained = called("explain", "www.example.com", "--no-dns", "--namespace=team-a").out
    listed = called("records", "-A", "--problems", "-ojson").out

    for text in (planned, explained, listed):
        assert "kubectl dns take-over" in text.partition("allow-adoption")[0], text


def test_a_stored_record_set_is_refused_until_an_edit_adopts(publish: Publish) -> None:
    running = publish(WWW)
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")
    stored = record_set("team-a", "www", "A", OLD)
    edited = record_set("team-a", "www", "A", OLD, adoption=ADOPTS)
    running.apply(stored)

    assert running.plan(stored).status == 1
    assert running.plan(edited).err == "1 to adopt; no answer changes. 0 unchanged.\n"
    running.tenant = "team-a"
    assert running.plan(stored).status == 1
    running.tenant = ""
    running.put(edited)
    assert (states(), running.plan(edited).err) == ({"www": "Live"}, "1 unchanged.\n")


def test_a_renamed_record_set_with_adoption_needs_no_unmanaged_record(publish: Publish, tmp_path: Path) -> None:
    running = publish(WWW)
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")
    old = record_set("team-a", "www", "A", OLD, adoption=ADOPTS)
    running.apply(old)
    (tmp_path / "old.json").write_text(json.dumps(old))
    renamed = old | {"metadata": {"namespace": "team-a", "name": "next"}}

    assert running.plan(renamed, options=(f"--old={tmp_path / 'old.json'}",)).status == 0


@pytest.mark.parametrize("tenant", ["", "team-a"], ids=["not listed", "team"])
def test_without_the_unmanaged_records_a_plan_cannot_tell(publish: Publish, tenant: str) -> None:
    running = publish(WWW)
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")
    running.annotate(LIST_UNMANAGED_ANNOTATION, None)
    running.tenant = tenant

    ended = running.plan(record_set("team-a", "gone", "A", OLD, adoption=ADOPTS))

    assert (ended.status, ended.err) == (0, "1 to adopt, 0 unchanged.\n")
    assert ("Cannot tell whether" in ended.out, "no answer changes" in ended.out) == (True, False)


def test_a_missing_permission_is_refused_without_the_unmanaged_records(publish: Publish) -> None:
    running = publish(WWW)
    running.annotate(LIST_UNMANAGED_ANNOTATION, None)
    manifest = record_set("team-a", "www", "A", OLD, adoption=ADOPTS)

    refused = running.plan(manifest)
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")

    assert (refused.status, f"{ALLOW_ADOPTION_ANNOTATION}=true" in refused.out) == (1, True)
    assert running.plan(manifest).status == 0


def read_status(running: Publishing) -> str:
    (key,) = running.api.keys(RECORD_SETS)
    conditions: list[Document] = running.api.read(RECORD_SETS, key)["status"]["conditions"]
    return next(condition["message"] for condition in conditions if condition["type"] == "Programmed")


@pytest.mark.parametrize(
    ("existing", "zone", "pipeline", "status"),
    [
        (stranger("www", "A", OLD), {"protection": {}}, {}, 1),
        (stranger("www", "A", NEW), {"protection": {}}, {}, 0),
        (stranger("www", "CNAME", "old.example.net."), {"protection": {}}, {}, 1),
        (stranger("www", "A", OLD), {}, {}, 1),
        (stranger("www", "A", OLD), {}, {"adoption": "Matching"}, 1),
        (stranger("www", "A", NEW), {"protection": {}}, {"adoption": "Matching"}, 0),
    ],
    ids=["other address", "equal", "CNAME", "unprotected", "Matching", "Matching without the permission"],
)
def test_all_messages_give_an_ingress_the_step_that_publishes_it(
    publish: Publish, existing: object, zone: Document, pipeline: Document, status: int
) -> None:
    running = publish(existing, **zone)
    running.start_sources(**pipeline)
    web = ingress("team-a", "www", NEW)

    planned = running.plan(web)
    running.put(web)
    message = read_status(running)
    (command,) = re.findall("`(kubectl[^`]*)`", message)

    assert (planned.status, f": {command}\n" in planned.out) == (status, True), planned.out
    assert not any(word in planned.out + message for word in ("import", "spec.adoption", "ask its owner"))
    # An equal record already gives the Ingress its answer.
    warnings = [event.note for event in running.events if (event.regarding.kind, event.type) == ("Ingress", "Warning")]
    assert any(command in note for note in warnings) if status else not warnings
    assert command in called("explain", "ingress/www", "--no-dns", "--namespace=team-a").out

    running.take_over(planned.out)
    assert (running.answers("www"), running.plan(web).err) == ({"A": (NEW,)}, "1 unchanged.\n")
    running.put(ingress("team-a", "www", "192.0.2.10"))
    assert running.answers("www") == {"A": ("192.0.2.10",)}


def test_a_pipeline_that_adopts_needs_no_step_at_an_equal_record(publish: Publish) -> None:
    running = publish(WWW)
    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")
    running.start_sources(adoption="Matching")
    web = ingress("team-a", "www", OLD)

    planned = running.plan(web)
    running.put(web)

    assert planned.err == "1 to adopt; no answer changes. 0 unchanged.\n"
    assert (states(), running.route53.batches) == ({"www": "Live"}, [])


def test_the_step_for_an_ingress_without_an_address_also_fits_a_host_name(publish: Publish) -> None:
    running = publish(WWW, protection={})
    running.start_sources()

    planned = running.plan(ingress("team-a", "www"))
    running.put(ingress("team-a", "www", "lb.example.net"))
    running.take_over(planned.out)

    assert (planned.status, list(running.answers("www"))) == (2, ["CNAME"])


def test_in_a_shared_zone_the_permission_comes_first(publish: Publish) -> None:
    running = publish(WWW)
    (key,) = running.api.keys(ZONE_CLASSES)
    running.run(running.api.merge_patch(ZONE_CLASSES, key, {"spec": {"parameters": {"tags": {SHARED_TAG: "true"}}}}))
    running.start_sources()
    web = ingress("team-a", "www", NEW)

    planned = running.plan(web)
    running.put(web)
    assert [ALLOW_ADOPTION_ANNOTATION in text for text in (planned.out, read_status(running))] == [True, True]

    running.annotate(ALLOW_ADOPTION_ANNOTATION, "true")
    assert ALLOW_ADOPTION_ANNOTATION not in read_status(running)
    running.take_over(read_status(running))
    assert running.answers("www") == {"A": (NEW,)}
