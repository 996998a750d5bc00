"""Lets kubectl start and connect while Python imports a command. Both take about as long.

The command's arguments are not checked yet. So nothing here may start a sign-in, which can open a browser.
"""

import contextlib
import os
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path

from kubectl_dns.client.kubeconfig import has_only_stored_credentials
from kubectl_dns.client.proxy import Proxy
from kubectl_dns.terminal.errors import CommandError

NAMESPACE_LOOKUP = ("kubectl", "config", "view", "--minify", "-o=jsonpath={.contexts[].context.namespace}")
"""Prints the namespace of the context, if it has one."""
_proxies: dict[frozenset[str], Proxy] = {}
_lookups: dict[frozenset[str], subprocess.Popen[str]] = {}
"""What was started and not yet taken, by its connection flags. A command with other flags starts its own."""


@contextlib.contextmanager
def head_start(flags: Sequence[str], namespace: str) -> Iterator[None]:
    """Start what a command with these connection flags will need. At the end, stop what it has not taken."""
    may_connect = has_only_stored_credentials(flags)
    # Some builds of kubectl, such as Google's, sign in at every call. If one has started us, it has done that already.
    was_started_by_kubectl = Path(os.environ.get("_", "")).name == "kubectl"
    if may_connect or was_started_by_kubectl:
        with contextlib.suppress(CommandError, OSError):  # the command tries again, and then reports the failure
            _proxies[frozenset(flags)] = Proxy(flags, connects_at_once=may_connect)
            if not namespace:
                _lookups[frozenset(flags)] = _start_lookup(flags)
    try:
        yield
    finally:
        for proxy in _proxies.values():
            proxy.close()
        for lookup in _lookups.values():
            with lookup:
                lookup.kill()
        _proxies.clear()
        _lookups.clear()


def take_proxy(flags: Sequence[str]) -> Proxy:
    """Return the proxy that was started early, or start one. The caller closes it."""
    return _proxies.pop(frozenset(flags), None) or Proxy(flags)


def take_namespace(flags: Sequence[str]) -> str | None:
    """Return the context's namespace, or "" if it has none. Return None if no early lookup has found that out."""
    lookup = _lookups.pop(frozenset(flags), None)
    if lookup is None:
        return None
    printed, _ = lookup.communicate()
    return None if lookup.returncode else printed.strip()


def _start_lookup(flags: Sequence[str]) -> subprocess.Popen[str]:
    command = [*NAMESPACE_LOOKUP, *flags]
    return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)  # noqa: S603 — the user's kubectl
