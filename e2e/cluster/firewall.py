"""`python -m e2e.cluster.firewall <kubeconfig>`: keep the node's packet filter equal to the NetworkPolicies.

Runs inside of the cluster's network namespace. If it ends, new pods get no network, and its log says why.
"""

import subprocess
import sys
import time
from pathlib import Path
from typing import NoReturn

from e2e.cluster.policies import ruleset
from e2e.kube import Kube
from e2e.polling import eventually

_POLL_SECONDS = 0.5
_POLICIES = ("networking.k8s.io/v1", "NetworkPolicy")


def main(kube: Kube) -> NoReturn:
    """Apply the rules whenever they change. Raises UnsupportedError, and DeadlineError without an API server."""
    applied = ""
    while True:
        policies, pods = eventually(lambda: (kube.list(*_POLICIES), kube.list("v1", "Pod")))
        if (wanted := ruleset(policies, pods)) != applied:
            subprocess.run(["nft", "--file", "-"], input=wanted, text=True, check=True)  # noqa: S607 — of a package
            applied = wanted
        time.sleep(_POLL_SECONDS)


if __name__ == "__main__":
    main(Kube(Path(sys.argv[1])))
