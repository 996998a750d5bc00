"""`python -m e2e.emulators.route53` runs the emulator on loopback; `--help` lists its options."""

import sys

from e2e.emulators import program
from e2e.emulators.route53.profiles import PROFILES, QUICK
from e2e.emulators.route53.server import Options, run


def options(arguments: list[str] | None = None) -> Options:
    """Read the command line."""
    parser = program.command_line("route53", "Route 53 and STS emulator for tests")
    parser.add_argument("--dns-port", type=int, default=0, help="DNS port (UDP and TCP), 0 for any free one")
    parser.add_argument("--account-id", default="123456789012", help="account of access keys that are not set up")
    parser.add_argument(
        "--profile", choices=list(PROFILES), default=QUICK, help="aws: the pace and all limits of a real account"
    )
    parsed = parser.parse_args(arguments)
    return Options(parsed.port, parsed.dns_port, parsed.port_file, parsed.account_id, PROFILES[parsed.profile])


if __name__ == "__main__":
    sys.exit(program.main("route53", run(options())))
