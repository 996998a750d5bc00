"""The work of a plan for a routing group beside unmanaged records."""

from kubectl_dns.commands.plan.adoptions import ZoneTerms
from kubectl_dns.commands.plan.other_types import judge_name
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.plans.changes import PlannedAction
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.testing.items import a
from tests.apiserver.manifests import ZONE
from tests.growth import MOST_GROWTH, Work, measure_growth
from tests.kubectl_dns.commands.plan.changes import change


def test_the_members_of_a_group_share_one_look_at_their_name() -> None:
    terms = ZoneTerms(Zone.read(ZONE), is_shared=False)

    def prepare(size: int) -> Work:
        names = [f"m{number}" for number in range(size)]
        changes = [change(PlannedAction.CREATE, name, "shop", setIdentifier=name) for name in names]
        owned = [RecordSetItem.model_validate(a("www", claim=name, setIdentifier=name)) for name in names]

        def judge() -> None:
            assert judge_name(changes, [], owned, terms) == changes

        return judge

    assert measure_growth(prepare, 10) < MOST_GROWTH
