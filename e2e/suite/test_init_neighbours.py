# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""What is done with the output of one `kubectl dns init` leaves the Zone of another alone."""

from e2e.suite.cluster import Cluster
from e2e.suite.users import ROUTE53, run, user_of


def test_deleting_a_trial_domains_file_stops_no_other_zone(cluster: Cluster, domain: str) -> None:
    namespace = "e2e-init-trial"
    with user_of(cluster, namespace, ROUTE53) as user:
        cluster.programmed(user.init(domain))
        trial = run(f"kubectl dns init trial-{domain} {user.options}").stdout
        assert run("kubectl apply -f -", trial).returncode == 0

        deleted = run("kubectl delete -f -", trial)

        assert f"Namespace {namespace} stays, because it has the protected Zone" in deleted.stderr
        user.publish(domain)
    cluster.emulator.delete_zone(*cluster.zone_ids(domain))
    for zone_id in cluster.zone_ids(f"trial-{domain}"):
        cluster.emulator.delete_zone(zone_id)


def test_a_second_init_for_the_domain_leaves_the_first_pipeline_alone(cluster: Cluster, domain: str) -> None:
    with user_of(cluster, "e2e-init-second", ROUTE53) as user:
        cluster.programmed(user.init(domain))
        before = cluster.get(user.newest("ClusterDNSProvider"))
        server = "--provider rfc2136 --private --rfc2136-host 127.0.0.1 --rfc2136-tsig-keyname key"
        second = run(f"kubectl dns init {domain} {server} -n e2e-init-second").stdout

        applied = run("kubectl apply --dry-run=server -f -", second)

        assert "run init again with another --name" in applied.stderr
        assert cluster.get(before)["spec"] == before["spec"]
    cluster.emulator.delete_zone(*cluster.zone_ids(domain))
