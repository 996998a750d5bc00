"""`python -m tools.gitops [--check]`: health checks of our kinds for Argo CD (Lua) and Flux (CEL), in examples/gitops.

Argo CD needs a check for each kind. Flux reads Zones and RecordSets with kstatus. It must not have a check for classes:
it waits for them before it applies their identities.

An object is healthy when every condition of its kind is True at its generation, failed when one is False for a
reason that waiting does not mend, and in progress otherwise. The reasons come from the library's table.
"""

import sys
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.source_metadata.names import MARKER_QUERY_ANNOTATION
from libdnsapi.api.source_metadata.private_names import PRIVATE_NAME_ANNOTATION, PrivateNameRole
from libdnsapi.api.status.reason_table import REASONS, WARNINGS, Effect, Verdict
from libdnsapi.api.status.states import CONDITIONS
from tools.generated import ROOT, run

FOLDER = ROOT / "examples" / "gitops"
_MAY_PASS = sorted(reason for reason, row in REASONS.items() if row.may_pass)
_NOT_NEEDED = sorted(reason for reason, row in REASONS.items() if row.verdict is Verdict.NOT_NEEDED)
_SHARING = [reason for reason, row in WARNINGS.items() if row.effect is Effect.SHARES]
_PASSING_WARNINGS = sorted(reason for reason, row in WARNINGS.items() if row.may_pass)


@dataclass(frozen=True, slots=True)
class Checked:
    """A kind and the conditions that must be True, in the order in which they become so."""

    group: str
    kind: str
    conditions: tuple[str, ...]

    @property
    def api_version(self) -> str:
        """Group and version."""
        return f"{self.group}/v1alpha1"


GROUPS = {
    "Zone": "dns.appthrust.io",
    "RecordSet": "dns.appthrust.io",
    "ZoneClass": "dns.appthrust.io",
    **{row.identity_kind: row.group for row in BUILT_IN},
    "DNSProvider": "externaldns.k8s.io",
    "ClusterDNSProvider": "externaldns.k8s.io",
}
KINDS = tuple(Checked(group, kind, tuple(CONDITIONS[kind])) for kind, group in GROUPS.items())

LUA = """\
local waiting = {{ {waiting} }}
local not_needed = {{ {not_needed} }}
local wanted = {{ {wanted} }}
local health = {{ status = "Progressing", message = "Nobody has decided about it yet" }}
if obj.metadata.deletionTimestamp ~= nil then
  health.message = "Being deleted"
  return health
end
-- Sync waves wait while an object is Suspended, so a paused Zone with nothing to do is Healthy.
local pause = ""
if obj.status ~= nil and obj.status.paused ~= nil then
  health.status = "Suspended"
  pause = "Paused since " .. obj.status.paused.since .. "; "
end
local found = {{}}
if obj.status ~= nil and obj.status.conditions ~= nil then
  for _, condition in ipairs(obj.status.conditions) do
    found[condition.type] = condition
  end
end
for _, name in ipairs(wanted) do
  local condition = found[name]
  if condition == nil or (condition.observedGeneration or 0) < obj.metadata.generation then
    return health
  end
  if condition.status ~= "True" then
    health.message = pause .. condition.reason .. ": " .. (condition.message or "")
    if not_needed[condition.reason] then
      health.status = "Healthy"
    elseif condition.status == "False" and not waiting[condition.reason] then
      health.status = "Degraded"
{kept_out}    end
    return health
  end
end
health.status = "Healthy"
health.message = pause .. table.concat(wanted, ", ")
if obj.status.warnings ~= nil then
  for _, warning in ipairs(obj.status.warnings) do
    health.message = health.message .. "; " .. warning.reason .. ": " .. warning.message
  end
end
return health
"""
KEPT_OUT_LUA = """\
      local passing = {{ {passing} }}
      local sharing = {{ {sharing} }}
      for _, warning in ipairs(obj.status.warnings or {{}}) do
        if passing[warning.reason] and health.status == "Degraded" then
          health.status = "Progressing"
        elseif sharing[warning.reason] then
          health.status = "Healthy"
          health.message = warning.reason .. ": " .. warning.message
        end
      end
      local annotations = obj.metadata.annotations or {{}}
      if annotations["{role}"] == "{probe}" or annotations["{marker_query}"] ~= nil then
        health.status = "Healthy"
      end
"""
"""The part for a RecordSet that gets no record: another one may give its values, or it only looks at the provider."""


def lua(checked: Checked) -> str:
    """Return the health check of a kind for Argo CD."""
    kept_out = KEPT_OUT_LUA.format(
        passing=_as_table(_PASSING_WARNINGS),
        sharing=_as_table(_SHARING),
        role=PRIVATE_NAME_ANNOTATION,
        probe=PrivateNameRole.ADOPT_ONLY,
        marker_query=MARKER_QUERY_ANNOTATION,
    )
    return LUA.format(
        waiting=_as_table(_MAY_PASS),
        not_needed=_as_table(_NOT_NEEDED),
        kept_out=kept_out if checked.kind == "RecordSet" else "",
        wanted=", ".join(f'"{name}"' for name in checked.conditions),
    )


def _as_table(reasons: Iterable[str]) -> str:
    return ", ".join(f"{reason} = true" for reason in reasons)


def argocd() -> str:
    """Return a ConfigMap with the keys that belong into argocd-cm."""
    head = (
        "# Generated by `python -m tools.gitops`; do not edit.\n"
        "# Health of our kinds in Argo CD:\n"
        "# kubectl --namespace argocd patch configmap argocd-cm --patch-file argocd-cm.yaml\n"
        "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  namespace: argocd\n  name: argocd-cm\n"
        "  labels:\n    app.kubernetes.io/part-of: argocd\ndata:\n"
    )
    checks = (f"  resource.customizations.health.{one.group}_{one.kind}: |\n{_indented(lua(one), 4)}" for one in KINDS)
    return head + "".join(checks)


def expressions(checked: Checked) -> dict[str, str]:
    """Return Flux's three expressions of a kind; Flux asks for inProgress, failed and current in this order."""
    present = "has(status.conditions)"
    healthy = "c.status == 'True'"
    if ConditionType.PROGRAMMED in checked.conditions:
        not_needed = ", ".join(f"'{reason}'" for reason in _NOT_NEEDED)
        healthy = f"({healthy} || c.reason in [{not_needed}])"
    true = [_condition(name, healthy) for name in checked.conditions]
    reasons = ", ".join(f"'{reason}'" for reason in sorted(_MAY_PASS + _NOT_NEEDED))
    types = ", ".join(f"'{name}'" for name in checked.conditions)
    failed = (
        f"{present} && status.conditions.exists(c, c.type in [{types}] && c.status == 'False'"
        f" && c.observedGeneration == metadata.generation && !(c.reason in [{reasons}]))"
    )
    current = " && ".join([present, *true])
    return {"inProgress": f"!({failed}) && !({current})", "failed": failed, "current": current}


def flux() -> str:
    """Return a Kustomization that shows the health checks."""
    lines = [
        "# Generated by `python -m tools.gitops`; do not edit.",
        "# healthCheckExprs are optional: they report a broken identity or pipeline at once.",
        "# Add none for ZoneClass: Flux would wait for the class before it applies the identity.",
        "apiVersion: kustomize.toolkit.fluxcd.io/v1",
        "kind: Kustomization",
        "metadata:",
        "  namespace: flux-system",
        "  name: dns",
        "spec:",
        "  interval: 10m",
        "  retryInterval: 1m",
        "  path: ./dns",
        "  prune: true",
        "  wait: true",
        "  timeout: 5m",
        "  sourceRef: {kind: GitRepository, name: platform}",
        "  healthCheckExprs:",
    ]
    for checked in (one for one in KINDS if ConditionType.READY in one.conditions):
        lines += [f"    - apiVersion: {checked.api_version}", f"      kind: {checked.kind}"]
        for name, expression in expressions(checked).items():
            lines += [f"      {name}: >-", f"        {expression}"]
    return "\n".join([*lines, ""])


def _condition(name: str, holds: str) -> str:
    return f"status.conditions.exists(c, c.type == '{name}' && {holds} && c.observedGeneration == metadata.generation)"


def _indented(text: str, spaces: int) -> str:
    return "".join(f"{' ' * spaces}{line}\n" for line in text.splitlines())


def files() -> dict[Path, str]:
    """Return both files."""
    return {FOLDER / "argocd-cm.yaml": argocd(), FOLDER / "flux-kustomization.yaml": flux()}


if __name__ == "__main__":
    sys.exit(run("tools.gitops", files()))
