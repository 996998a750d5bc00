"""Admission takes the aliases that Route 53 takes."""

import pytest
from pydantic import JsonValue

from kubectl_dns.generated.built_in import PROVIDERS
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import ROUTE53_PROVIDER
from tests.route53_controller.members import ALIAS_TYPES, CHECK, alias_to
from tests.webhook.route53 import ALIASED, member, refusal


def alias(type_: str, target: str = "d.example.com.", **more: JsonValue) -> JsonObject:
    name = "_443._tcp" if type_ in {"SRV", "TLSA"} else "www"
    return member(None, alias_to(target), **{**ALIASED, "spec__type": type_, "spec__name": name, **more})


@pytest.mark.spec("R53-RS-013")
@pytest.mark.parametrize("type_", ALIAS_TYPES)
def test_an_alias_replaces_the_body(type_: str) -> None:
    assert refusal(alias(type_)) == ""
    weighted = alias(type_, spec__ttl=60)
    weighted["spec"] |= {"setIdentifier": "blue", "options": {"weight": 1}}
    assert f"is required when type is {type_}" in refusal(weighted)


def test_a_delegation_and_a_cname_at_the_apex_are_no_aliases() -> None:
    assert "spec.options.alias must be absent when spec.type is NS" in refusal(alias("NS"))
    assert "not allowed at the zone apex" in refusal(alias("CNAME", spec__name="@"))


@pytest.mark.parametrize("provider", sorted(PROVIDERS.keys() - {ROUTE53_PROVIDER}))
def test_other_providers_still_need_the_body(provider: str) -> None:
    assert "spec.mx: is required" in refusal(alias("MX", provider=provider))


@pytest.mark.parametrize("target", ["_pool.example.com.", "*.apps.example.com.", "1.0/26.2.0.192.in-addr.arpa."])
def test_a_target_is_any_name_that_a_record_can_have(target: str) -> None:
    assert refusal(alias("A", target)) == ""


@pytest.mark.parametrize("target", ["example.com", "a..example.com.", "example.com/shop.", "a b.example.com."])
def test_a_mistyped_target_is_refused(target: str) -> None:
    assert "spec.options.alias.dnsName" in refusal(alias("A", target))


def test_cloudfront_can_be_a_primary() -> None:
    cloudfront = alias_to("d111111abcdef8.cloudfront.net.", "Z2FDTNDATAQYW2")
    assert refusal(member("main", {"failover": "Primary", "healthCheckID": CHECK, **cloudfront}, **ALIASED)) == ""


def test_the_provider_disables_only_validations_that_the_first_release_knows() -> None:
    """In an upgrade, the old webhook admits the new Provider. It refuses names that it does not know."""
    record_set = Provider.model_validate(PROVIDERS[ROUTE53_PROVIDER]).spec.versions[0].record_set
    known = {"require-ttl", "require-a-addresses", "require-aaaa-addresses", "require-txt-values"}
    assert record_set is not None
    assert {each.name for each in record_set.disable_validations} <= known
