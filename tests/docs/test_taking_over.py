"""What `examples/migrate/recordsets.jq` makes of a hosted zone claims exactly what stands there, or says why not."""

import json
import os
import shutil
import subprocess
from typing import TYPE_CHECKING, NamedTuple, cast

import pytest

from kubectl_dns.inputs.validation import ALIAS_VALIDATIONS
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import JsonObject
from libdnsapi.dns.names import record_name_problem
from libdnsapi.dns.records import content_problems
from route53_controller.aws import shapes
from route53_controller.aws.wire.record_sets import desired_record_set, matches
from tests.docs.pages import ROOT
from tests.docs.takeovers import DOMAIN, KEPT, LEFT, item, plain

pytestmark = pytest.mark.needs("jq")

if TYPE_CHECKING:
    from types_aiobotocore_route53.type_defs import ResourceRecordSetOutputTypeDef

PROGRAM = ROOT / "examples" / "migrate" / "recordsets.jq"


class Outcome(NamedTuple):
    """The RecordSets that the program wrote, and what it said."""

    items: list[RecordSet]
    said: str


def taken_over(*record_sets: JsonObject) -> Outcome:
    """Run the program on a listing, as the page says."""
    if shutil.which("jq") is None and "GITHUB_ACTIONS" not in os.environ:
        pytest.skip("jq is not installed")
    arguments = ["--arg", "domain", DOMAIN, "--arg", "zone", "dns-platform/zone", "--arg", "namespace", "team-a"]
    answer = subprocess.run(  # noqa: S603 — our own program
        ["jq", "--from-file", str(PROGRAM), *arguments],  # noqa: S607 — whichever jq the reader has
        input=json.dumps({"ResourceRecordSets": record_sets}),
        capture_output=True,
        text=True,
        check=True,
    )
    items = [RecordSet.model_validate(one) for one in json.loads(answer.stdout)["items"]]
    return Outcome(items, answer.stderr)


@pytest.mark.parametrize("listed", KEPT, ids=lambda listed: f"{listed['Name']} {listed['Type']}")
def test_a_record_set_is_claimed_as_it_stands(listed: JsonObject) -> None:
    (claim,) = taken_over(listed).items
    spec, alias = claim.spec, "alias" in (claim.spec.options or {})
    observed = shapes.record_set(cast("ResourceRecordSetOutputTypeDef", listed))
    disabled = ALIAS_VALIDATIONS if alias else frozenset()

    assert spec.adoption == {"enabled": True}
    assert matches(desired_record_set(item(claim), DOMAIN), observed)
    assert record_name_problem(spec.name, spec.type) is None
    assert list(content_problems(spec.name, spec.type, spec, disabled)) == []


def test_no_two_claims_have_one_name_and_none_is_lost() -> None:
    claims = taken_over(*KEPT).items

    assert len({claim.metadata.name for claim in claims}) == len(claims) == len(KEPT)


@pytest.mark.parametrize(("listed", "why"), LEFT, ids=lambda part: part if isinstance(part, str) else part["Name"])
def test_what_cannot_be_held_is_left_and_named(listed: JsonObject, why: str) -> None:
    result = taken_over(listed)
    member = " [blue]" if "SetIdentifier" in listed else ""

    assert result.items == []
    assert f"left as it is: {listed['Name']} {listed['Type']}{member}: {why}".replace("\\", "\\\\") in result.said


def test_the_name_servers_of_the_domain_itself_are_left_without_a_word() -> None:
    own = (plain("example.com.", "NS", "ns-1.example.net."), plain("example.com.", "SOA", "a. b. 1 2 3 4 5"))

    assert taken_over(*own) == Outcome([], "")
