"""No Order reuses a proof of its ACME account that its namespace could not have given."""

from pathlib import Path

import pytest

from libdnsapi.acme.issuers import Issuer
from tests.libdnsapi.acme.objects import NAME, issuer, order, solver
from tests.libdnsapi.acme.world import AcmeWorld
from tests.sources_controller.world import Document
from tests.webhook.acme.requests import ADMITTED, CNAME, DELEGATION, FIRST, HTTP, MAIN, SECOND, SHARED, answers
from tests.webhook.objects import changed, creation, status_update, update

URL = "https://ca.example/account/1"
OWN_TARGET = MAIN | {"recordName": "tokens.team-b.example.com"}
TARGET_OF_A = MAIN | {"recordName": f"tokens.{NAME}"}


@pytest.mark.parametrize(
    ("one", "other", "shared"),
    [
        (issuer("a"), issuer("b"), True),
        (issuer("a"), issuer("b", server="https://CA.example.:443/directory/"), True),
        (issuer("a"), changed(issuer("b"), spec__acme__privateKeySecretRef__key="tls.key"), True),
        (issuer("a", uri=URL), issuer("b", key="copy", uri=URL), True),
        (issuer("a", lastPrivateKeyHash="h"), issuer("b", key="copy", lastPrivateKeyHash="h"), True),
        (
            issuer("a", uri=URL, lastPrivateKeyHash="h"),
            issuer("b", server="https://alias.example", uri="https://alias.example/account/1", lastPrivateKeyHash="h"),
            True,
        ),
        (issuer("a"), issuer("b", key="own"), False),
        (issuer("a"), changed(issuer("b"), spec__acme__privateKeySecretRef__key="other"), False),
        (issuer("a"), issuer("b", server="https://staging.ca.example/directory"), False),
        (issuer("a"), issuer("b", server="https://[broken"), False),
        (issuer("a"), changed(issuer("b"), metadata__namespace="team-b"), False),
        (issuer("a") | {"spec": {"ca": {}}}, issuer("b") | {"spec": {"ca": {}}}, False),
    ],
)
def test_an_account_is_one_key_at_one_server(one: Document, other: Document, *, shared: bool) -> None:
    assert Issuer.model_validate(one).shares_account(Issuer.model_validate(other)) is shared


@pytest.mark.slow
@pytest.mark.parametrize(
    ("issuers", "name", "for_a", "for_b"),
    [
        ([FIRST, SECOND], f"*.{NAME}", ADMITTED, SHARED),
        ([FIRST, issuer("acme")], NAME, ADMITTED, SHARED),
        ([FIRST, issuer("acme", HTTP, key="own")], NAME, ADMITTED, ADMITTED),
        ([FIRST, SECOND], "www.example.org", ADMITTED, ADMITTED),
        ([issuer("first", solver()), SECOND], NAME, ADMITTED, SHARED),
        ([issuer("first", solver()), SECOND], "www.example.org", ADMITTED, ADMITTED),
        ([issuer("first", solver(MAIN, matchLabels={"a": "b"})), SECOND], NAME, ADMITTED, SHARED),
        ([issuer("acme", HTTP, solver(MAIN, matchLabels={"a": "b"}))], NAME, ADMITTED, "With other labels"),
        ([issuer("acme", solver(MAIN), HTTP | {"selector": {"dnsNames": [NAME]}})], NAME, ADMITTED, ADMITTED),
        ([FIRST, issuer("acme", solver(OWN_TARGET))], NAME, "does not allow namespace team-a", SHARED),
        ([issuer("first", solver(OWN_TARGET)), issuer("acme", solver(MAIN))], NAME, ADMITTED, "does not allow"),
        ([issuer("first", solver(TARGET_OF_A, dnsNames=["shop.org"])), SECOND], "shop.org", ADMITTED, SHARED),
        ([issuer("first", solver({"zoneRef": {"namespace": "dns", "name": "gone"}})), SECOND], NAME, SHARED, SHARED),
        (
            [issuer("first", solver({"zoneRef": {"namespace": "dns", "name": "gone"}})), issuer("acme", solver(MAIN))],
            NAME,
            ADMITTED,
            "does not allow",
        ),
    ],
)
async def test_a_name_that_the_account_proves_through_dnsapi_is_checked_whatever_solver_the_order_gets(
    *, world: AcmeWorld, tmp_path: Path, issuers: list[Document], name: str, for_a: str, for_b: str
) -> None:
    reviews = (creation(order(name, team=team)) for team in ("team-a", "team-b"))
    of_a, of_b = await answers(world, tmp_path, issuers, *reviews)
    assert for_a in of_a
    assert for_b in of_b


@pytest.mark.parametrize("record", [CNAME, DELEGATION])
async def test_a_name_that_the_zone_delegates_is_left_to_other_solvers(
    world: AcmeWorld, tmp_path: Path, record: tuple
) -> None:
    world.put(*record)
    assert await answers(world, tmp_path, [FIRST, SECOND], creation(order(NAME, team="team-b"))) == [ADMITTED]


async def test_an_edit_of_the_spec_is_checked_and_other_updates_of_a_stored_order_pass(
    world: AcmeWorld, tmp_path: Path
) -> None:
    stored = order(f"*.{NAME}", team="team-b")
    leaving = changed(stored, metadata__deletionTimestamp="2026-01-01T00:00:00Z", metadata__finalizers=["a/b"])
    edits = [
        update(changed(stored, spec__issuerRef__kind="Issuer"), stored),
        update(changed(stored, spec__dnsNames=["team-b.example.com"]), stored),
        update(changed(leaving, spec__issuerRef__kind="Issuer"), leaving),
    ]
    others = [
        status_update(stored, {"state": "valid"}),
        update(stored, changed(stored, metadata__labels={"a": "b"})),
        update(leaving, changed(leaving, metadata__finalizers=None)),
    ]
    found = await answers(world, tmp_path, [issuer("acme", solver(MAIN))], *edits, *others)
    assert ["does not allow namespace team-b" in one for one in found[:3]] == [True] * 3
    assert found[3:] == [ADMITTED] * 3


async def test_a_refusal_counts_the_names_and_leaves_none_out(world: AcmeWorld, tmp_path: Path) -> None:
    names = [f"n{number}.example.com" for number in range(10)]
    (message,) = await answers(world, tmp_path, [issuer("acme", solver(MAIN))], creation(order(NAME, *names)))
    assert "10 of the Order's 11 names are refused" in message
    assert [name for name in names if name not in message] == []
