"""Admission refuses a new misplaced placeholder, and warns of a risky one."""

from collections.abc import Callable

import pytest

from libdnsapi.api.meta import JsonObject
from tests.webhook.objects import allowed_rule, cluster_dns_provider, creation, update, zone
from webhook.answer import AdmissionAnswer
from webhook.review import Review
from webhook.validators.dnsprovider import validate_cluster
from webhook.validators.snapshot import Snapshot
from webhook.validators.zone import validate_spec


@pytest.mark.parametrize(
    ("validate", "build"),
    [
        (validate_spec, lambda pattern: zone(spec__allowedRecordSets=[allowed_rule(pattern, "A")])),
        (validate_cluster, lambda pattern: cluster_dns_provider(spec__allowedRecords={"name": {"pattern": pattern}})),
    ],
)
def test_only_a_new_misplaced_placeholder_is_refused(
    validate: Callable[[Review, Snapshot], AdmissionAnswer], build: Callable[[str], JsonObject], snapshot: Snapshot
) -> None:
    safe, risky, misplaced = map(build, ("{namespace}[.]apps", ".*-{namespace}", "{namespace}?"))

    assert validate(creation(safe), snapshot) == AdmissionAnswer()
    for review in (creation(misplaced), update(safe, misplaced)):
        assert "name.pattern: must not have a placeholder" in str(*validate(review, snapshot).problems)
    for review, said in ((creation(risky), "names of another"), (update(misplaced, misplaced), "get no values")):
        answer = validate(review, snapshot)
        assert answer.allowed
        assert said in str(*answer.warnings)
