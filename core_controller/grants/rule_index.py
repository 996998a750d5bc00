"""Finds a namespace's rules without asking each rule of a Zone, which may have one for each of 1,000 teams. Pure."""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence

from libdnsapi.api.dns.zone import AllowedRecordSetsRule
from libdnsapi.api.kubernetes.selectors import LabelSelector

Label = tuple[str, str]


class RuleIndex:
    """Each rule is filed under labels of which a namespace needs one."""

    def __init__(self, rules: Sequence[AllowedRecordSetsRule]) -> None:
        """Index the rules of a Zone."""
        self._rules = rules
        self._places = defaultdict[Label, list[int]](list)
        self._unfiled: list[int] = []

        uses = Counter[Label]()
        for rule in rules:
            uses.update(rule.namespaces.selector.match_labels.items())
        for place, rule in enumerate(rules):
            labels = _choose_labels(rule.namespaces.selector, uses)
            for label in labels:
                self._places[label].append(place)
            if not labels:
                self._unfiled.append(place)

    def find_candidates(self, labels: Mapping[str, str]) -> list[AllowedRecordSetsRule]:
        """Return the rules that may select a namespace with these labels, in the Zone's order."""
        places = set(self._unfiled)
        for label in labels.items():
            places.update(self._places.get(label, ()))
        return [self._rules[place] for place in sorted(places)]


def _choose_labels(selector: LabelSelector, uses: Counter[Label]) -> list[Label]:
    """Return labels of which each selected namespace has one, or none if the selector has no such labels."""
    if selector.match_labels:
        # The rarest tells rules apart: `team: shop` does, and `stage: prod` does not.
        return [min(selector.match_labels.items(), key=uses.__getitem__)]
    for expression in selector.match_expressions:
        if expression.operator == "In":
            return [(expression.key, value) for value in expression.values]
    return []
