"""What `kubectl dns check --pre` looks at before an installation."""

import re
from collections.abc import Iterator

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.generated.built_in import SHORT_NAMES
from kubectl_dns.shared.diagnosis.explanation import ExplanationResult
from kubectl_dns.shared.installation.finding import Finding
from kubectl_dns.terminal.errors import FORBIDDEN, RequestError

OLDEST = (1, 31)
"""The oldest Kubernetes version that the charts support."""
GROUPS = ("dns.appthrust.io", "externaldns.k8s.io")
"""Our kinds are in these groups and those below them."""
NEEDED = {
    "apiextensions.k8s.io": "customresourcedefinitions",
    "rbac.authorization.k8s.io": "clusterroles",
    "admissionregistration.k8s.io": "validatingwebhookconfigurations",
}
"""The cluster-scoped kinds that an installation creates."""
INSTALL = "how-to/install.md"


def findings(cluster: Cluster) -> Iterator[Finding]:
    """Yield findings about the Kubernetes version, your right to install, and conflicts of short names."""
    version = cluster.request("GET", "/version").document
    found = tuple(int(re.sub(r"\D", "", version[part])) for part in ("major", "minor"))
    if found < OLDEST:
        yield Finding("kubernetes", ExplanationResult.FAIL, f"{version['gitVersion']} is older than 1.31", INSTALL)
    else:
        yield Finding("kubernetes", ExplanationResult.OK, version["gitVersion"])
    missing = [resource for group, resource in NEEDED.items() if not _may_create(cluster, group, resource)]
    if missing:
        yield Finding("rights", ExplanationResult.FAIL, f"you may not create {', '.join(missing)}", INSTALL)
    else:
        yield Finding("rights", ExplanationResult.OK, "you may install")
    yield _short_names(cluster)


def _may_create(cluster: Cluster, group: str, resource: str) -> bool:
    api = "authorization.k8s.io/v1"
    asked = {"resourceAttributes": {"group": group, "resource": resource, "verb": "create"}}
    review = {"apiVersion": api, "kind": "SelfSubjectAccessReview", "spec": asked}
    answer = cluster.request("POST", f"/apis/{api}/selfsubjectaccessreviews", review).document
    return bool(answer["status"]["allowed"])


def _short_names(cluster: Cluster) -> Finding:
    try:
        definitions = cluster.list("customresourcedefinitions", group="apiextensions.k8s.io/v1")
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return Finding("names", ExplanationResult.UNKNOWN, "you may not list the kinds of other projects")
    others = (one["spec"] for one in definitions if not one["spec"]["group"].endswith(GROUPS))
    taken = [
        f"{name} ({spec['names']['plural']}.{spec['group']})"
        for spec in others
        for name in sorted(SHORT_NAMES & {*spec["names"].get("shortNames", ())})
    ]
    if taken:
        return Finding(
            "names",
            ExplanationResult.WAIT,
            f"other projects use these short names: {', '.join(taken)}. Use the full names of the kinds",
        )
    return Finding("names", ExplanationResult.OK, "no other project uses the short names of dnsapi")
