"""`wait` succeeds only when DNS has what the present version of a source object asks for."""

import json
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.wait.conftest import Clock
from tests.kubectl_dns.memory_cluster import claim
from tests.kubectl_dns.screen import shown
from tests.kubectl_dns.shared.sources.beside import TEAM, Beside, manifest
from tests.sources_controller.world import DNS_ENDPOINTS, INGRESSES, SERVICES

HOST = "www.example.com"
OPTIONS = (f"--namespace={TEAM}", "--timeout=12s")
TEXT = {"endpoints": [{"dnsName": HOST, "recordType": "TXT", "targets": ["token"]}]}
INTERNAL = manifest(SERVICES, "db", {"type": "ClusterIP", "ports": [{"port": 80}]})
DEPLOYMENT = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}}
BY_HAND = claim("mail", metadata__namespace=TEAM, spec__name="mail", status__fqdn="mail.example.com")


def ingress(*hosts: str, target: str = "192.0.2.1", **annotations: str) -> Document:
    rules = [{"host": host} for host in hosts or [HOST]]
    return manifest(INGRESSES, "web", {"rules": rules}, annotations | ({"target": target} if target else {}))


def wait(*arguments: object) -> Ended:
    return called("wait", *OPTIONS, *arguments)


def write_file(folder: Path, *documents: Document) -> Path:
    (folder / "app.yaml").write_text(yaml.safe_dump_all(documents))
    return folder / "app.yaml"


def refuse(cluster: Beside, reason: str, **status: object) -> None:
    """Play core, which refuses all RecordSets of the sources."""
    for record_set in cluster.world.record_sets():
        condition = record_set["status"]["conditions"][0] | {"status": "False", "reason": reason, "message": "no"}
        record_set["metadata"]["finalizers"] = []
        cluster.api.seed(RECORD_SETS, record_set | {"status": {"conditions": [condition], **status}})


async def test_each_way_to_name_a_live_object_succeeds_at_once(cluster: Beside, clock: Clock, tmp_path: Path) -> None:
    service = manifest(SERVICES, "mq", {"type": "ExternalName", "externalName": "a.example.net"})
    service["metadata"]["annotations"] = {"external-dns.kubernetes.io/hostname": "mq.example.com"}
    await cluster.apply(ingress(HOST, "b.example.com"), service)

    assert wait("ingress/web").out.splitlines() == [
        "Ingress apps/web www.example.com A: Live",
        "Ingress apps/web b.example.com A: Live",
    ]
    for typed in ("ing/web", "ingresses.networking.k8s.io/apps/web", "svc/mq", HOST):
        assert wait(typed).status == 0
    listed = json.loads(wait("-f", write_file(tmp_path, service), "-ojson").out)["objects"]
    assert [(row["kind"], row["owner"]["name"], row["name"]) for row in listed] == [("Service", "mq", "mq.example.com")]
    assert clock.seconds == 0


async def test_a_live_text_does_not_stand_in_for_the_address(cluster: Beside) -> None:
    await cluster.apply(manifest(DNS_ENDPOINTS, "text", TEXT))
    assert wait(HOST).status == 0

    await cluster.apply(ingress(target="lb.example.net"))

    assert wait(HOST).status == 1


async def test_a_refused_ingress_fails_its_file(cluster: Beside, tmp_path: Path) -> None:
    await cluster.apply(ingress())
    refuse(cluster, "NotAllowedByZone")
    cluster.api.seed(RECORD_SETS, BY_HAND)

    screen = shown("wait", "-f", write_file(tmp_path, BY_HAND, ingress()), *OPTIONS)

    assert screen.status == 1
    assert "Ingress apps/web www.example.com A: Refused, NotAllowedByZone" in screen.text
    screen.assert_fits("Waiting does not help. To see who can act: kubectl dns explain ingress/web --namespace apps")


async def test_a_refused_edit_fails_at_once(cluster: Beside, clock: Clock) -> None:
    await cluster.apply(ingress())
    await cluster.apply(ingress(target="https://d1.cdn.example/"))

    for typed in (HOST, "ingress/web"):
        ended = wait(typed)
        assert (ended.status, "https://d1.cdn.example/" in ended.out) == (1, True)
    assert clock.seconds == 0


EDITS = {
    "another address": ingress(target="192.0.2.9"),
    "a second address": ingress(target="192.0.2.1,192.0.2.9"),
    "a second family": ingress(target="192.0.2.1,2001:db8::1"),
    "a host name": ingress(target="lb.example.net"),
    "a TTL": ingress(ttl="30"),
    "another host": ingress(HOST, "b.example.com"),
}


@pytest.mark.parametrize("edited", EDITS.values(), ids=EDITS)
async def test_an_edit_counts_only_when_the_sources_have_followed_it(cluster: Beside, edited: Document) -> None:
    await cluster.apply(ingress())
    cluster.world.put(INGRESSES, edited)

    assert wait("ingress/web", "--timeout=0s").status == (2 if cluster.tenant else 4)

    await cluster.apply()
    assert wait("ingress/web", "--timeout=0s").status == 0


async def test_a_misspelt_domain_gets_its_cause_at_once(cluster: Beside, clock: Clock) -> None:
    await cluster.apply(ingress("www.exmaple.com"))

    screen = shown("wait", "www.exmaple.com", *OPTIONS)

    assert (screen.status, clock.seconds, "Do you mean www.example.com?" in screen.text) == (1, 0, True)
    screen.assert_fits("Who can act: author. Use a name of a Zone that apps may use.")


async def test_a_missing_address_is_waited_for_and_said_once(cluster: Beside) -> None:
    await cluster.apply(ingress(target=""))

    screen = shown("wait", "ingress/web", *OPTIONS)

    assert (screen.status, screen.text.count("Waiting for Ingress apps/web www.example.com:")) == (4, 1)
    screen.assert_fits("such class.")


async def test_an_object_that_comes_later_is_waited_for(cluster: Beside, clock: Clock) -> None:
    await cluster.apply(ingress())
    await cluster.world.delete(INGRESSES, TEAM, "web")
    clock.meanwhile = lambda: cluster.world.put(INGRESSES, ingress())

    ended = wait("ingress/web")

    assert (ended.status, ended.err) == (0, "Waiting for these objects to be created: Ingress apps/web\n")


async def test_objects_that_ask_for_no_name_do_not_hold_up_a_file(cluster: Beside, tmp_path: Path) -> None:
    foreign = ingress("www.customer.test", target="")
    await cluster.apply(foreign)
    cluster.api.seed(RECORD_SETS, BY_HAND)
    file = write_file(tmp_path, BY_HAND, INTERNAL, DEPLOYMENT, foreign)

    assert (wait("-f", file).status, wait("-f", file).out) == (0, "apps/mail: Live\n")
    assert wait("-f", write_file(tmp_path, INTERNAL)).status == 2
    cluster.world.put(SERVICES, INTERNAL)
    assert wait("service/db").status == 1


async def test_an_object_is_gone_when_its_record_sets_are(cluster: Beside, tmp_path: Path) -> None:
    await cluster.apply(ingress(), INTERNAL)
    gone = ("-f", write_file(tmp_path, ingress(), INTERNAL), "--for=gone", "--timeout=0s")
    assert wait(*gone).out == "Ingress apps/web: Leaving, it still exists\n"

    await cluster.world.delete(INGRESSES, TEAM, "web")
    assert "these RecordSets still exist: www.example.com-a-" in wait(*gone).out

    await cluster.apply()
    assert wait(*gone).status == 0


async def test_a_shared_host_succeeds_only_with_the_values_that_dns_gives(cluster: Beside) -> None:
    await cluster.apply(ingress())
    refuse(cluster, "RecordSetConflict")
    assert wait("ingress/web").status == 1

    refuse(cluster, "RecordSetConflict", warnings=[{"reason": "SameValuesPending", "message": "On its way."}])
    assert wait("ingress/web").status == 4

    refuse(cluster, "RecordSetConflict", warnings=[{"reason": "SameValues", "message": "DNS gives these values."}])

    assert (wait("ingress/web").status, wait(HOST).status) == (0, 0)


async def test_many_names_fit_a_screen(cluster: Beside) -> None:
    hosts = [f"host-{number}.example.com" for number in range(20)]
    await cluster.apply(ingress(*hosts))
    shown("wait", "ingress/web", *OPTIONS).assert_fits("20 of 20 are live.")

    refuse(cluster, "NotAllowedByZone")
    shown("wait", "ingress/web", *OPTIONS).assert_fits("kubectl dns explain ingress/web --namespace apps")


async def test_a_record_type_of_a_later_release_beside_a_live_name_ends_no_wait(cluster: Beside) -> None:
    await cluster.apply(ingress())
    [live] = cluster.world.record_sets()
    metadata = {key: live["metadata"][key] for key in ("namespace", "labels", "annotations")} | {"name": "later"}
    spec = {key: live["spec"][key] for key in ("zoneRef", "provider", "name", "ttl")}
    spec |= {"type": "LATER", "rdata": {"values": ["1"]}}
    cluster.api.seed(RECORD_SETS, {"metadata": metadata, "spec": spec, "status": live["status"]})

    assert wait("ingress/web").out.splitlines() == ["Ingress apps/web www.example.com A: Live"]
    assert wait(HOST).status == 0
    assert wait("rset/later").status == 0
