# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The uninstall page, typed into a shell. `python -m e2e.cluster uninstall` runs these tests in their order.

The page has two ways, so the chart is installed a second time: with the small values and `webhook.hostNetwork`,
and on a tainted node.
"""

import json
from contextlib import closing

from e2e import pages
from e2e.claims import DNS, title
from e2e.cluster import acme, release
from e2e.cluster.layout import ADDRESS, ROUTE53_PORT, SYSTEM, Layout
from e2e.emulators.program import HOST
from e2e.kube import Kube
from e2e.route53_records import Route53Reader
from e2e.stack import demo
from e2e.stack.layout import ACCOUNT_ID, ROOT
from e2e.suite import manifests
from libdnsapi.api.provider_table import BUILT_IN

PAGE = ROOT / "docs" / "how-to" / "uninstall.md"
SMALL = (
    "--values=charts/dnsapi/values-small.yaml",
    "--set=webhook.hostNetwork=true,webhook.port=10260,webhook.healthPort=10261,webhook.acmePort=10262",
    *(f"--set={one.name}.enabled=false" for one in BUILT_IN if one.name != "route53"),
    *(f"--set={one}.tolerations[0].key=dedicated,{one}.tolerations[0].operator=Exists" for one in release.DEPLOYED),
)


def commands(heading: str) -> list[str]:
    """Return the commands of helm and kubectl between a heading and the next one, without those of the plugin."""
    text = pages.read_with_local_files(PAGE)
    section = " ".join(text.split(f"# {heading}\n")[1].split("\n#")[0].replace("\\\n", "").split())
    found = [one for one in set(pages.pasted(PAGE)) if one.startswith(("helm ", "kubectl ")) and one in section]
    return sorted((one for one in found if not one.startswith("kubectl dns")), key=section.index)


def publish(kube: Kube, name: str) -> str:
    """Create a protected Zone with one record, and return the id of its hosted zone."""
    zone = manifests.zone(name, "zone", f"{name}.example.com", class_name=manifests.RETAIN)
    zone["spec"]["protection"] = {}
    namespaces = [manifests.namespace(manifests.PLATFORM), manifests.namespace(name, manifests.TEAM_LABEL)]
    platform = [manifests.identity(ACCOUNT_ID), manifests.zone_class(manifests.RETAIN, "Retain")]
    demo.apply_and_wait(kube, [*namespaces, *platform, zone, manifests.a_record(name, "www", "zone")])
    return str(kube.get(DNS, "Zone", name, "zone")["status"]["provider"]["data"]["hostedZoneID"])


def has_address(zone_id: str) -> bool:
    with closing(Route53Reader(f"http://{HOST}:{ROUTE53_PORT}")) as reader:
        return any(type_ == "A" for _, type_ in reader.records(zone_id))


def test_the_steps_delete_the_records_and_leave_nothing_in_the_cluster(layout: Layout, kube: Kube) -> None:
    zone_id = publish(kube, "deleted")
    switch_off = f"helm upgrade dnsapi charts/dnsapi -n {SYSTEM} --reset-then-reuse-values --set acme.enabled=false"
    steps = (*commands("Delete the records"), *commands("Remove the CRDs"))

    for line in (*commands("Switch off certificates"), switch_off, *steps):
        release.typed(layout, line)

    kinds = "crd,apiservice,validatingwebhookconfiguration,clusterrole,deployment"
    assert release.kubectl(layout, "get", kinds, "-A", "--selector=app.kubernetes.io/part-of=dnsapi") == ""
    assert not has_address(zone_id)


def test_a_webhook_in_the_network_of_the_only_node_is_updated_and_solves_a_challenge(
    layout: Layout, kube: Kube
) -> None:
    release.kubectl(layout, "taint", "nodes", "--all", "dedicated=infra:NoSchedule")
    release.install(layout, print, *SMALL)

    release.install(layout, print, *SMALL, "--set=webhook.podAnnotations.version=second")

    pods = kube.list("v1", "Pod", SYSTEM)
    (webhook,) = (one for one in pods if one["status"].get("podIP") == ADDRESS)
    assert webhook["metadata"]["annotations"]["version"] == "second"
    acme.solve(layout, kube)


def test_the_job_removes_every_finalizer_and_the_records_stay(layout: Layout, kube: Kube) -> None:
    zone_id = publish(kube, "kept")

    for line in commands("Keep everything at the provider"):
        release.typed(layout, line)

    kinds = ["zoneclasses", "zones", "recordsets", "zoneunits", *(one.identity_plural for one in BUILT_IN)]
    left = json.loads(release.kubectl(layout, "get", ",".join(kinds), "--all-namespaces", "--output=json"))["items"]
    assert left
    assert [title(one) for one in left if one["metadata"].get("finalizers")] == []
    assert has_address(zone_id)
