"""The label and the annotations for the records of ACME challenges. `names` imports this module."""

from collections.abc import Mapping

KEEP_WILDCARDS_ANNOTATION = "dns.appthrust.io/keep-wildcard-answers"
"""On a Zone. It has no effect, but stored Zones and manifests have it, so it causes no warning."""
REMOVE_TOKENS_ANNOTATION = "dns.appthrust.io/remove-tokens"
"""On a Zone: the codes of left-over ACME tokens that a waiting Challenge may replace, separated by commas."""
WILDCARD_COPY_LABEL = "acme.dns.appthrust.io/wildcard-copy"
"""On a RecordSet: "true" says that it repeats a wildcard record while an ACME token exists."""


def is_wildcard_copy(labels: Mapping[str, str]) -> bool:
    """Return True for the labels of a wildcard's copy. The controller deletes each one that no ACME token needs."""
    return labels.get(WILDCARD_COPY_LABEL) == "true"
