"""`dnsapi`, `kubectl dns`, or `python -m dnsapi`: one program. Printing manifests needs no extra."""

import os
import sys

from kubectl_dns.start.program import COMMANDS, PRINTING, called


def run() -> int:
    """Run the command that is asked for and return the exit status."""
    try:
        return _choose_and_run()
    except KeyboardInterrupt:  # during the imports; a running command ends in the same way
        return 130


def _choose_and_run() -> int:
    for_shell = bool(os.environ.get("_DNSAPI_COMPLETE"))
    if not for_shell and (text := _help(sys.argv[1:] or ["--help"])):
        (sys.stdout if sys.argv[1:] else sys.stderr).write(text)
        return 0 if sys.argv[1:] else 2  # no command is wrong usage
    from importlib.util import find_spec  # noqa: PLC0415 — help and completion need none of the later imports

    arguments = sys.argv[1:]
    first = arguments[0] if arguments else ""
    if first in PRINTING or (first not in COMMANDS and find_spec("click") is None):
        import signal  # noqa: PLC0415 — slow imports that the other commands do not need

        from dnsapi.command import main  # noqa: PLC0415

        signal.signal(
            signal.SIGPIPE, signal.SIG_DFL
        )  # a reader that goes away, such as `head`, ends it as it ends `cat`
        return main(arguments, called())
    from kubectl_dns.start.command_line import needs_cluster, normalise, read_connection  # noqa: PLC0415

    arguments = normalise(arguments)
    if for_shell or not needs_cluster(arguments):
        return _run_command(for_shell=for_shell)
    from kubectl_dns.client.head_start import head_start  # noqa: PLC0415

    with head_start(*read_connection(arguments)):
        return _run_command(for_shell=False)


def _run_command(*, for_shell: bool) -> int:
    """Import click and a command, and run it."""
    import gc  # noqa: PLC0415 — kubectl starts before these imports

    from libdnsapi.api import model_options  # noqa: PLC0415
    from libdnsapi.runtime.imports import imports  # noqa: PLC0415

    # A command uses few of the models that it imports. A service builds all at its start, so that no change waits.
    model_options.is_deferred = True
    with imports(extra="cli", descriptions=False):
        if for_shell:
            from kubectl_dns.start.shell_completion import run as run_command  # noqa: PLC0415 — the extra may be missing
        else:
            from kubectl_dns.start.main import run as run_command  # noqa: PLC0415 — the extra may be missing
    gc.disable()  # a command is over before garbage matters, and looking for it in long lists takes a third of the time
    status = run_command()
    gc.freeze()  # else Python looks for garbage once more at its exit
    return status


def _help(arguments: list[str]) -> str:
    """Return the generated help that the arguments ask for, or "". This avoids the slow imports of the commands."""
    if "-h" not in arguments and "--help" not in arguments:
        return ""
    from kubectl_dns.start.help_requests import subject  # noqa: PLC0415 — only help needs it

    command = subject(arguments)
    if command is None:
        return ""
    if not command:
        from importlib.util import find_spec  # noqa: PLC0415 — completion does not need it

        if find_spec("click") is None:  # the package alone has fewer commands, and says how to get the others
            return ""
    from kubectl_dns.generated.helps import HELPS  # noqa: PLC0415 — a long text that only help needs

    return HELPS[command].replace("kubectl dns", called(), 1)


def complete() -> int:
    """Answer kubectl's completion of `kubectl dns`."""
    from kubectl_dns.start.completion import main  # noqa: PLC0415 — no command needs it

    return main()


if __name__ == "__main__":
    sys.exit(run())
