"""Which commands of the documentation an API server without nodes can run: those of helm and kubectl on the charts."""

from pathlib import Path

from e2e.pages import commands, words

_INSTALL = Path(__file__).parents[2] / "docs" / "how-to" / "install.md"
_BUILD = commands(_INSTALL, "Before you begin")
(FIRST_PLAN,) = [command for command in commands(_INSTALL) if "kubectl dns plan" in command]
"""The preview before the first apply. test_documented_commands.py types it."""
FIRST_INGRESS = [command for command in commands(_INSTALL)[len(_BUILD) :] if command != FIRST_PLAN][:8]
"""From an empty cluster to an Ingress that answers. test_documented_commands.py types these commands, and the next."""
WITHOUT_HELM = commands(_INSTALL, "Without Helm")
REFUSED_NAME = "kubectl dns create blog.example.com A 192.0.2.30 -n team-a"
"""The README's first example ends with this command. test_documented_commands.py types it too."""
_NEEDS_PODS = {"helm": ("test",), "kubectl": ("wait", "get", "describe", "edit", "annotate")}
_PLACEHOLDERS = frozenset({"NAME", "ZONE", "NAMESPACE", "IMAGE", "REVISION"})


def runs_on_an_api_server(command: str) -> bool:
    """Whether it installs, upgrades, applies files of the repository or deletes, and asks for nothing that pods do."""
    program, *rest = words(command)
    if program == "python":
        return rest[:3] == ["-m", "core_controller", "release"] and not _PLACEHOLDERS & set(rest)
    if any("uninstall.release" in word for word in rest):  # a Job, whose end helm waits for
        return False
    if program not in _NEEDS_PODS or _PLACEHOLDERS & set(rest) or rest[0] in _NEEDS_PODS[program]:
        return False
    return program == "helm" or rest[0] == "delete" or any(word.startswith("charts/") for word in rest)
