"""The Zone's rules, in the forms that the stories and `kubectl dns init` write."""

import re
from collections.abc import Mapping
from typing import Any, NamedTuple

NAME_LABEL = "kubernetes.io/metadata.name"
Labels = Mapping[str, str]


class Rule(NamedTuple):
    """One entry of a rule, with the rule's selector. The only expression in a selector matches every namespace."""

    labels: tuple[tuple[str, str], ...]
    pattern: str
    exceptions: tuple[str, ...]
    types: tuple[str, ...]

    def admits(self, namespace: str, labels: Labels, name: str, type_: str) -> bool:
        labels = {**labels, NAME_LABEL: namespace}
        if type_ not in self.types or any(labels.get(key) != value for key, value in self.labels):
            return False
        if any(re.fullmatch(exception, name) for exception in self.exceptions):
            return False
        pattern = self.pattern.replace("{namespace}", namespace).replace("{label:team}", labels.get("team") or "(?!)")
        return re.fullmatch(pattern, name) is not None


def read_rules(zone: dict[str, Any]) -> tuple[Rule, ...]:
    rules = []
    for rule in zone["spec"].get("allowedRecordSets", ()):
        labels = tuple(rule["namespaces"]["selector"].get("matchLabels", {}).items())
        for entry in rule["records"]:
            names = entry["name"]
            rules.append(Rule(labels, names["pattern"], tuple(names.get("except", ())), tuple(entry["types"])))
    return tuple(rules)
