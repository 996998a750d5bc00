"""`kubectl dns check` names the pods that cannot start."""

import pytest

from kubectl_dns.shared.installation.kinds import Pod
from kubectl_dns.shared.installation.pods import failed_starts


@pytest.mark.parametrize("field", ["containerStatuses", "initContainerStatuses"])
@pytest.mark.parametrize(
    ("reason", "warns"),
    [("ErrImagePull", True), ("CrashLoopBackOff", True), ("ContainerCreating", False), ("", False)],
)
def test_only_a_container_that_waits_after_a_failure_is_a_warning(field: str, reason: str, *, warns: bool) -> None:
    state = {"waiting": {"reason": reason}} if reason else {"running": {}}
    pod = {"metadata": {"namespace": "dns", "name": "webhook-1"}, "status": {field: [{"state": state}]}}
    message = f"a container cannot start ({reason}); see `kubectl describe pod webhook-1 --namespace dns`"

    assert [one.message for one in failed_starts([Pod.read(pod)])] == [message] * warns
