"""Which names of source objects are behind Cloudflare's proxy."""

from tests.simulation.sources.proxy import is_proxied
from tests.simulation.sources.simulation import SourcesSimulation


def list_proxied(s: SourcesSimulation) -> set[str]:
    records = s.world.zone.records.values()
    return {record.key.name.removesuffix(".example.com") for record in records if is_proxied(record)}


def test_the_default_proxies_only_web_names_and_takes_no_proxy_off() -> None:
    with SourcesSimulation("cloudflare", pipeline="cluster") as s:
        s.pipeline.set_proxy("true")
        s.platform.gateway("west", "two", proxied="false", ttl="120")
        s.time.wait(30)
        s.teams.apply("Service/team-a/web", hosts="www")
        s.teams.apply("Service/team-a/sftp", hosts="sftp", port=22)
        s.teams.apply("TCPRoute/team-a/git", hosts="git")
        s.teams.apply("DNSEndpoint/team-a/mail", hosts="s1._domainkey", balancer="host")
        s.teams.apply("HTTPRoute/team-a/direct", hosts="direct", gateway="west")
        s.teams.apply("Ingress/team-a/admin", hosts="admin", balancer="tunnel", proxied="false")
        s.time.wait(60)
        assert list_proxied(s) == {"www", "admin"}

        s.teams.apply("Service/team-a/web", port=5432)
        s.time.wait(60)
        assert list_proxied(s) == {"www", "admin"}
