"""Shortens text output in which many names have one cause, such as a wrong annotation on a large Ingress."""

import re
from collections.abc import Callable, Hashable, Sequence
from dataclasses import dataclass

NAMES_SHOWN = 20
_ENTRY_NUMBER = re.compile(r"\[\d+\]")
_NOT_OF_A_LABEL = re.compile(r"[^\w-]+")


@dataclass(frozen=True, slots=True)
class Case[Item]:
    """An item to print. If it stands for many, `names` has all their names, beginning with its own."""

    item: Item
    names: Sequence[str] = ()

    def describe_names(self, hint: str = " To see all, add --output json.") -> str:
        """Return the sentence that lists the names, or "" for an item that stands only for itself."""
        if not self.names:
            return ""
        shown = ", ".join(self.names[:NAMES_SHOWN])
        hidden = len(self.names) - NAMES_SHOWN
        return f"The same for {len(self.names)} names: {shown} and {hidden} more.{hint}"


def fold_causes[Item](
    items: Sequence[Item], find_name: Callable[[Item], str], find_cause: Callable[[Item], Hashable | None]
) -> list[Case[Item]]:
    """Return the items in their order. Where one cause has more than `NAMES_SHOWN` names, only its first item stays.

    An item without a name, or with the cause None, always stays.
    """
    causes = [find_cause(item) if find_name(item) else None for item in items]
    names_by_cause: dict[Hashable, dict[str, None]] = {}
    for item, cause in zip(items, causes, strict=True):
        if cause is not None:
            names_by_cause.setdefault(cause, {})[find_name(item)] = None

    cases = []
    folded: set[Hashable] = set()
    for item, cause in zip(items, causes, strict=True):
        names = names_by_cause.get(cause, {})
        if len(names) <= NAMES_SHOWN:
            cases.append(Case(item))
        elif cause not in folded:
            folded.add(cause)
            cases.append(Case(item, [*names]))
    return cases


def strip_name(message: str, name: str) -> str:
    """Return what a message about one name has in common with those about other names of the same cause.

    A message may have the full name, the relative name, or a RecordSet that is called after it. So each word with the
    name's first label is left out, and so is the number of a DNSEndpoint's entry.
    """
    label = name.removeprefix("*.").partition(".")[0]
    words = _ENTRY_NUMBER.sub("[]", message).split()
    return " ".join(word for word in words if label not in _NOT_OF_A_LABEL.split(word))
