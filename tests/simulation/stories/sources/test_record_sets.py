"""Stories in which the sources write the RecordSets, and a wanted name has to keep working."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from tests.simulation.sources.simulation import SourcesSimulation

WEB, NEXT, STANDBY = "Ingress/team-a/web", "Ingress/team-a/next", "Ingress/team-a/standby"
ONE, TWO = ["192.0.2.1"], ["192.0.2.2", "192.0.2.3"]


@pytest.mark.parametrize("pipeline", ["managed", "cluster"])
def test_a_name_stays_in_the_parent_until_a_strangers_child_zone_is_delegated(pipeline: str) -> None:
    with SourcesSimulation("route53", pipeline=pipeline) as s:
        s.teams.apply(WEB, hosts="www.sub")
        s.time.wait(60)
        s.stranger.create_child()
        s.pipeline.add_zones()
        s.time.wait(1200)
        assert s.answer("www.sub") == ONE
        s.stranger.delegate_child()
        assert s.answer("www.sub") == ONE
        s.time.wait(1200)
        assert [each.key.type for each in s.world.zone.records.values()] == ["NS"]


def test_a_name_keeps_its_namespace_in_a_child_zone_that_is_delegated_already() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("Ingress/team-b/owner", hosts="www.sub")
        s.time.wait(60)
        s.teams.apply("Ingress/team-a/refused", hosts="www.sub", balancer="two")
        s.stranger.create_child()
        s.stranger.delegate_child()
        s.time.wait(800)
        s.machine.kill("sources", down_for=120)
        s.pipeline.add_zones()
        s.time.wait(240)
        assert s.answer("www.sub") == ONE


@pytest.mark.parametrize(("serving", "reserve"), [("primary", "secondary"), ("heavy", "idle"), ("default", "local")])
def test_a_serving_member_stays_while_its_replacement_is_refused(serving: str, reserve: str) -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB, member="main", role=serving)
        s.teams.apply(STANDBY, member="standby", role=reserve, balancer="two")
        s.time.wait(60)
        s.teams.move(WEB, NEXT, member="main2", refused=True)
        s.time.wait(120)
        assert s.answer("www") == ONE + TWO


def test_ipv6_does_not_begin_with_a_member_of_weight_zero() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB, member="blue", role="heavy", balancer="elb")
        s.time.wait(60)
        s.teams.apply(STANDBY, member="green", role="idle", balancer="cdn")
        s.time.wait(60)
        assert (len(s.answer("www")), s.answer("www", "AAAA")) == (2, [])


@pytest.mark.parametrize(("pipeline", "policy"), [("managed", "upsert-only"), ("cluster", "create-only")])
def test_a_pipeline_that_never_deletes_keeps_the_records_of_a_deleted_namespace(pipeline: str, policy: str) -> None:
    with SourcesSimulation("route53", pipeline=pipeline, policy=policy) as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.teams.delete_namespace("team-a")
        s.time.wait(60)
        assert s.answer("www") == ONE


def test_upsert_only_follows_an_ingress_into_another_namespace_after_the_grace_time() -> None:
    with SourcesSimulation("route53", pipeline="cluster", policy="upsert-only") as s:
        s.pipeline.apply(namespaceHandover=True)
        s.teams.apply(WEB)
        s.time.wait(60)
        s.teams.move(WEB, "Ingress/team-b/web", balancer="two")
        s.time.wait(290)
        assert s.answer("www") == ONE
        s.time.wait(60)
        assert s.answer("www") == TWO


@pytest.mark.parametrize("pipeline", ["managed", "tenant"])
def test_a_renamed_pipeline_goes_on_with_its_names(pipeline: str) -> None:
    with SourcesSimulation("route53", pipeline=pipeline) as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.pipeline.rename("second")
        s.teams.apply(WEB, balancer="two")
        s.time.wait(120)
        assert s.answer("www") == TWO
        s.pipeline.clean_up()


def test_a_name_has_its_grace_time_while_a_new_ingress_waits_for_its_address() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.teams.move(WEB, NEXT, balancer="none")
        s.time.wait(290)
        assert s.answer("www") == ONE
        s.time.wait(30)
        assert s.answer("www") == []


def test_an_orphan_keeps_its_name_from_another_namespace() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.pipeline.delete()
        s.time.wait(60)
        s.teams.move(WEB, "Ingress/team-b/web", balancer="two")
        s.pipeline.rename("second")
        s.time.wait(120)
        assert s.answer("www") == ONE


def test_a_name_keeps_its_namespace_when_it_moves_into_a_child_zone() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("Ingress/team-b/owner", hosts="www.sub")
        s.time.wait(60)
        s.teams.apply("Ingress/team-a/refused", hosts="www.sub", balancer="two")
        s.time.wait(60)
        s.stranger.create_child()
        s.pipeline.add_zones()
        s.time.wait(120)
        s.stranger.delegate_child()
        assert s.answer("www.sub") == ONE


def test_a_copy_of_a_record_set_does_not_bring_its_name_back_into_the_parent() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB, hosts="www.sub")
        s.time.wait(60)
        s.teams.copy_record_set()
        s.stranger.create_child()
        s.stranger.delegate_child()


def test_routes_that_go_with_their_crd_keep_their_names_while_the_watch_of_crds_is_behind() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("HTTPRoute/team-a/web")
        s.time.wait(60)
        s.machine.delay_watch("sources", "CustomResourceDefinition", 100)
        s.platform.remove_kind("HTTPRoute")
        s.time.wait(200)
        assert s.answer("www") == ["192.0.2.1"]


def test_routes_keep_their_names_while_their_crd_is_slow_to_go_and_its_watch_is_behind() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("HTTPRoute/team-a/web")
        s.time.wait(60)
        s.machine.delay_watch("sources", "CustomResourceDefinition", 100)
        s.platform.remove_kind("HTTPRoute", seconds=60)
        s.time.wait(200)
        assert s.answer("www") == ["192.0.2.1"]


def test_a_route_that_goes_with_its_crd_keeps_its_address_in_a_shared_record() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("HTTPRoute/team-a/web")
        s.teams.apply("Ingress/team-a/shop", balancer="two")
        s.time.wait(60)
        both = ["192.0.2.1", "192.0.2.2", "192.0.2.3"]
        assert s.answer("www") == both
        s.machine.delay_watch("sources", "CustomResourceDefinition", 100)
        s.platform.remove_kind("HTTPRoute")
        s.time.wait(60)
        assert s.answer("www") == both


def test_a_refused_member_that_nobody_wants_any_more_does_not_hold_up_its_replacement() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply("Ingress/team-a/web", member="blue", role="heavy")
        s.teams.apply("Ingress/team-a/standby", member="green", role="idle", balancer="two")
        s.time.wait(60)
        s.teams.apply("Ingress/team-a/web", member="gold", refused=True)
        s.time.wait(60)
        s.teams.delete("Ingress/team-a/standby")
        s.teams.apply("Ingress/team-a/web", member="gray", refused=False)
        s.time.wait(200)
        assert {each.key.member for each in s.world.zone.records.values()} == {"gray"}


def test_a_users_copy_of_an_inherited_record_set_does_not_make_the_original_a_spare() -> None:
    with SourcesSimulation("route53", pipeline="cluster", policy="create-only") as s:
        s.teams.apply("Ingress/team-a/web")
        s.time.wait(60)
        s.teams.apply("Ingress/team-b/web", balancer="two")
        s.teams.delete_namespace("team-a")
        s.time.wait(60)
        s.teams.delete("Ingress/team-b/web")
        s.pipeline.rename("second")
        s.time.wait(60)
        s.teams.copy_record_set()
        s.time.wait(60)
        s.machine.kill("sources")


def test_a_failover_member_can_be_an_alias_to_cloudfront() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB, member="main", role="primary")
        s.teams.apply(STANDBY, member="standby", role="secondary", balancer="cdn")


def test_a_primary_at_cloudfront_joins_its_standby() -> None:
    with SourcesSimulation("route53", pipeline="managed") as s:
        s.teams.apply(STANDBY, member="standby", role="secondary", balancer="elb")
        s.time.wait(60)
        s.teams.apply(WEB, member="main", role="primary", balancer="cdn")
        s.time.wait(60)
        assert len(s.answer("www")) == 2


def test_a_team_reads_no_hidden_field_of_another_namespace() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.teams.apply(WEB, mistyped=True, pries=True)
        s.time.wait(400)
        assert s.answer("www") == ONE


def test_a_name_keeps_its_address_while_a_text_keeps_its_cname_out() -> None:
    with SourcesSimulation("route53", pipeline="cluster") as s:
        s.teams.apply(WEB)
        s.teams.apply("DNSEndpoint/team-a/proof", text="verify")
        s.time.wait(60)
        s.teams.apply(WEB, balancer="host")
        s.time.wait(600)
        assert s.answer("www") == ONE
        s.teams.delete("DNSEndpoint/team-a/proof")
        s.time.wait(60)
        assert s.answer("www") == ["lb.example.net"]


@pytest.mark.parametrize("protected", [True, False])
def test_a_cname_stays_for_an_address_whose_earlier_record_is_still_being_deleted(protected: bool) -> None:
    """The AAAA of the CDN is ready first. It must not replace the CNAME alone."""
    with SourcesSimulation("route53", pipeline="cluster", protected=protected) as s:
        s.teams.apply(WEB, hosts="mail")
        s.time.wait(60)
        s.teams.apply(WEB, balancer="host")
        s.time.wait(5)
        s.teams.apply(WEB, balancer="cdn")
        s.time.wait(2)
        assert sorted(each.key.type for each in s.world.zone.records.values()) in (["CNAME"], ["A", "AAAA"])
        s.time.wait(120)
        assert sorted(each.key.type for each in s.world.zone.records.values()) == ["A", "AAAA"]


@pytest.mark.parametrize(("policy", "balancer"), [("create-only", "one"), ("sync", "none"), ("upsert-only", "none")])
def test_a_pipeline_that_is_back_has_no_orphans_although_it_updates_nothing(policy: str, balancer: str) -> None:
    with SourcesSimulation("route53", pipeline="cluster", protected=True) as s:
        s.teams.apply(WEB)
        s.time.wait(60)
        s.pipeline.delete()
        s.teams.apply(WEB, balancer=balancer)
        s.time.wait(60)
        s.pipeline.apply(policy=policy)
        s.time.wait(60)
        before = [s.world.api.read(RECORD_SETS, key)["metadata"]["uid"] for key in s.world.api.keys(RECORD_SETS)]

        s.pipeline.clean_up()
        s.time.wait(60)

        after = [s.world.api.read(RECORD_SETS, key)["metadata"]["uid"] for key in s.world.api.keys(RECORD_SETS)]
        assert (after, s.answer("www")) == (before, ONE)
