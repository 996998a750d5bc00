"""Gives new RecordSets their names and their room. One that finds no room leaves its name to the next."""

from dataclasses import replace

from kubectl_dns.shared.plans import owners, quotas
from kubectl_dns.shared.plans.draft import PlanDraft


def assign_names_and_room(draft: PlanDraft) -> None:
    """Refuse the RecordSets that get no name or no room. Most plans need one round."""
    entering = dict(draft.by_key)
    while True:
        owners.refuse_conflicts(draft)
        with_name = [change for change in draft.list_changes() if not change.is_refused]
        quotas.check_quotas(draft)

        contested = {change.place.without_type for change in draft.list_changes() if change.place and change.lacks_name}
        in_the_way = []
        for change in with_name:
            judged = draft.by_key[change.key]
            if judged.is_refused and judged.place and judged.place.without_type in contested:
                in_the_way.append(judged)
        if not in_the_way:
            return

        # Such a RecordSet is stored, but takes no part in the next round's contests.
        entering |= {change.key: replace(change, is_refused_by_core=True) for change in in_the_way}
        draft.by_key = dict(entering)
