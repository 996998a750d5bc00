"""Running `kubectl dns` against the session's API server."""

import json
import os
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from e2e.kube import Kube
from e2e.polling import eventually

TENANT = "ada"


@dataclass(frozen=True)
class Done:
    """A command that has ended."""

    status: int
    out: str
    err: str

    @property
    def document(self) -> dict[str, Any]:
        """What it printed with `-o json`."""
        document: dict[str, Any] = json.loads(self.out)
        return document


@dataclass(frozen=True)
class Program:
    """`kubectl dns` with the administrator's kubeconfig."""

    kubeconfig: Path

    def __call__(self, *arguments: str, given: str | None = None) -> Done:
        """Run a command, with a text as its standard input."""
        return self.offline(*arguments, f"--kubeconfig={self.kubeconfig}", given=given)

    def offline(self, *arguments: str, given: str | None = None) -> Done:
        """Run a command that knows no cluster."""
        command = [sys.executable, "-m", "dnsapi", *arguments]
        done = subprocess.run(command, input=given, capture_output=True, text=True, check=False)  # noqa: S603 — ours
        return Done(done.returncode, done.stdout, done.stderr)


def needs_kubectl() -> None:
    """Skip where kubectl is missing, but in CI."""
    if shutil.which("kubectl") is None and "GITHUB_ACTIONS" not in os.environ:
        pytest.skip("kubectl is not installed")


def tenant(kube: Kube, namespace: str, name: str = TENANT) -> str:
    """Let a user read and write RecordSets in one namespace, and nothing else; return the flag that acts as them."""
    subject = {"kind": "User", "name": name, "apiGroup": "rbac.authorization.k8s.io"}
    rules = [{"apiGroups": ["dns.appthrust.io"], "resources": ["recordsets"], "verbs": ["*"]}]
    api, metadata = "rbac.authorization.k8s.io/v1", {"name": f"dns-{name}", "namespace": namespace}
    role = {"kind": "Role", "name": metadata["name"], "apiGroup": "rbac.authorization.k8s.io"}
    kube.apply({"apiVersion": api, "kind": "Role", "metadata": metadata, "rules": rules})
    kube.apply({"apiVersion": api, "kind": "RoleBinding", "metadata": metadata, "subjects": [subject], "roleRef": role})
    await_right(kube, name, namespace)
    return f"--as={name}"


def await_right(kube: Kube, user: str, namespace: str) -> None:
    """Wait until a user may create RecordSets. The authorizer learns of roles and bindings through a watch."""
    attributes = {"group": "dns.appthrust.io", "resource": "recordsets", "verb": "create", "namespace": namespace}
    review = {"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "metadata": {}}
    spec = {"user": user, "resourceAttributes": attributes}
    eventually(lambda: kube.create({**review, "spec": spec})["status"]["allowed"], what=f"the rights of {user}")


def tell(kube: Kube, stored: dict[str, Any], **status: object) -> None:
    """Write the status of an object, as the controllers do."""
    metadata = stored["metadata"]
    path = kube.path(stored["apiVersion"], stored["kind"], metadata["namespace"], metadata["name"])
    kube.request("PUT", f"{path}/status", {**stored, "status": status})


def condition(type_: str, status: str, reason: str, message: str = "why") -> dict[str, Any]:
    """Return a condition of the first generation."""
    since = "2026-01-01T10:00:00Z"
    return {
        "type": type_,
        "status": status,
        "reason": reason,
        "message": message,
        "observedGeneration": 1,
        "lastTransitionTime": since,
    }
