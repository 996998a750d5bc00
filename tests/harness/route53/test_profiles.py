"""The profile `aws`: each documented limit of an account is kept, and a refusal is told as Route 53 tells it."""

from typing import TYPE_CHECKING

import pytest
from botocore.exceptions import ClientError

from e2e.emulators.route53.__main__ import options
from e2e.emulators.route53.errors import AwsError
from e2e.emulators.route53.profiles import ACTION_LIMITS, AWS, PROFILES
from e2e.emulators.route53.remote import Remote
from e2e.emulators.route53.state import State

if TYPE_CHECKING:
    from types_aiobotocore_route53.client import Route53Client
    from types_aiobotocore_route53.type_defs import ChangeBatchTypeDef

ACCOUNT = "111111111111"


class Account:
    """An account of the profile whose time a test moves."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch) -> None:
        self.now = 0.0
        monkeypatch.setattr(State, "monotonic", lambda _: self.now)
        self.state = State(ACCOUNT, PROFILES[AWS])

    def requests(self, action: str, count: int) -> int:
        """Return how many of so many calls get through."""
        return sum(self.state.admit(ACCOUNT, action) for _ in range(count))

    def changes(self, count: int) -> bool:
        """Return whether a batch of so many changes gets through."""
        try:
            self.state.spend(ACCOUNT, count)
        except AwsError:
            return False
        return True


@pytest.fixture
def account(monkeypatch: pytest.MonkeyPatch) -> Account:
    return Account(monkeypatch)


def test_fifty_requests_go_at_once_and_then_ten_a_second(account: Account) -> None:
    assert account.requests("GetChange", 60) == 50
    account.now = 2
    assert account.requests("ListResourceRecordSets", 60) == 20


def test_fifteen_hundred_changes_go_at_once_and_then_a_hundred_a_second(account: Account) -> None:
    assert [account.changes(count) for count in (1000, 501, 500, 1)] == [True, False, True, False]
    account.now = 3
    assert [account.changes(count) for count in (301, 300, 1)] == [False, True, False]


@pytest.mark.parametrize("action", ACTION_LIMITS)
def test_a_single_action_has_its_own_limit(account: Account, action: str) -> None:
    allowed = ACTION_LIMITS[action]
    assert account.requests(action, 60) == allowed.burst
    account.now = 2
    assert account.requests(action, 60) == 2 * allowed.per_second


def test_a_refusal_for_one_action_costs_the_others_nothing(account: Account) -> None:
    assert account.requests("GetHealthCheckStatus", 60) == 4
    assert account.requests("GetChange", 60) == 46


def test_the_profile_is_chosen_on_the_command_line() -> None:
    assert options(["--profile", "aws"]).settings == PROFILES[AWS]


async def test_changes_run_short_while_requests_do_not(remote: Remote, route53: Route53Client, zone: str) -> None:
    remote.settings(changeLimit={"perSecond": 0.001, "burst": 3})
    await route53.change_resource_record_sets(HostedZoneId=zone, ChangeBatch=batch("CREATE", "a"))
    with pytest.raises(ClientError) as caught:
        await route53.change_resource_record_sets(HostedZoneId=zone, ChangeBatch=batch("CREATE", "b", "c", "d"))
    answer = caught.value.response
    assert answer["Error"]["Code"] == "Throttling"
    assert answer["ResponseMetadata"]["HTTPStatusCode"] == 400
    assert (await route53.get_hosted_zone(Id=zone))["HostedZone"]["ResourceRecordSetCount"] == 3
    await route53.change_resource_record_sets(HostedZoneId=zone, ChangeBatch=batch("UPSERT", "a"))
    with pytest.raises(ClientError):
        await route53.create_hosted_zone(Name="example.org", CallerReference="another")


def batch(action: str, *names: str) -> ChangeBatchTypeDef:
    records = [
        {"Name": f"{name}.example.com", "Type": "A", "TTL": 60, "ResourceRecords": [{"Value": "192.0.2.1"}]}
        for name in names
    ]
    return {"Changes": [{"Action": action, "ResourceRecordSet": record} for record in records]}  # type: ignore[typeddict-item]
