"""The work for an Order whose ClusterIssuer has many solvers, or many domains."""

from libdnsapi.acme.issuers import AcmeIssuer
from tests.growth import MOST_GROWTH, Work, measure_growth
from tests.libdnsapi.acme.objects import NAME, solver
from tests.webhook.acme.requests import HTTP


def test_each_solver_is_ranked_once_for_a_name() -> None:
    def prepare(size: int) -> Work:
        issuer = AcmeIssuer(solvers=[solver(matchLabels={"team": f"t{number}"}) for number in range(size)])

        def find() -> None:
            assert len(issuer.our_solvers_for(NAME)) == size

        return find

    assert measure_growth(prepare, 10) < MOST_GROWTH


def test_a_name_is_not_compared_with_each_domain_of_a_solver() -> None:
    def prepare(size: int) -> Work:
        domains = [f"d{number}.example" for number in range(size)]
        issuer = AcmeIssuer(solvers=[solver(dnsZones=domains)])

        def find() -> None:
            assert all(issuer.solver_for(f"www.{domain}", {}) for domain in domains)

        return find

    assert measure_growth(prepare, 50) < MOST_GROWTH


def test_our_solvers_are_those_that_their_own_labels_lead_to() -> None:
    team, both = {"team": "a"}, {"team": "a", "stage": "prod"}
    solvers = [
        HTTP | {"selector": {"matchLabels": {"stage": "prod"}, "dnsNames": [NAME]}},
        solver({"ttl": 1}, matchLabels=both),
        solver({"ttl": 2}, matchLabels=team),
        solver({"ttl": 3}, matchLabels=team),
        solver({"ttl": 4}, matchLabels={"team": "b"}, dnsZones=["example.org"]),
        solver({"ttl": 5}),
    ]
    issuer = AcmeIssuer(solvers=solvers)

    assert [found.ours.config["ttl"] for found in issuer.our_solvers_for(NAME)] == [2, 5, 5]
    assert [found.ours.config["ttl"] for found in issuer.our_solvers_for(f"www.{NAME}")] == [1, 2, 5, 5]
