"""The program's name and commands. Imports nothing, so that help and completion are quick."""

import sys

COMMANDS = {
    "explain": "Say why a name is live or not, and who can act.",
    "records": "List records with their full names, values and states.",
    "zones": "List Zones with their domains, and what needs attention.",
    "ui": "Open a console in your browser.",
    "create": "Create a RecordSet from a name, a type and values.",
    "set": "Change the values or the TTL of a record.",
    "wait": "Wait until the records of an Ingress or RecordSet are live.",
    "plan": "Show what manifests would change in DNS, as a dry run.",
    "history": "Show what dnsapi wrote at the provider, with old and new content.",
    "undo": "Print the manifests that bring back an earlier state.",
    "init": "Print the manifests that set up a zone.",
    "import": "Write manifests for the records of an existing zone.",
    "take-over": "Take over records and zones that exist at the DNS provider.",
    "export": "Write the records of a Zone, for a backup or another tool.",
    "migrate": "Migrate from ExternalDNS.",
    "check": "Check the installation.",
    "confirm": "Confirm deletions that are held because there are many.",
    "keep": "Keep the records of held deletions at the DNS provider.",
    "reconcile": "Check a Zone for drift now, and repair it.",
    "pause": "Pause changes of a Zone at the DNS provider.",
    "resume": "Resume changes of a Zone at the DNS provider.",
    "move": "Move a RecordSet to another namespace, without a gap in DNS.",
    "activate": "Make this cluster publish, in place of another.",
    "restore": "Restore the ledger from a backup.",
    "release": "Remove finalizers when no controller runs any more.",
}
"""Each command is the function `command` in `kubectl_dns.commands.NAME.command`, with _ for - and after a keyword."""

GROUPS = {
    "migrate": {
        "external-dns": "Translate ExternalDNS's settings into a ClusterDNSProvider.",
        "status": "Show which records the switch would take over or change.",
        "remove-markers": "Remove ExternalDNS's TXT ownership records after the switch.",
    },
}
"""Commands with commands below them. `migrate status` is in `kubectl_dns.commands.migrate.status.command`."""

PRINTING = {
    "crds": "Print the CustomResourceDefinitions as YAML.",
    "providers": "Print the Provider objects as YAML.",
}
"""Commands of the package `dnsapi`: they need no extra."""
PRINTING_STATUSES = "Exit status: 0 printed; 1 the output could not be written; 2 wrong usage."

SECTIONS = {
    "Everyday commands (for teams)": (
        "explain",
        "records",
        "wait",
        "zones",
        "create",
        "set",
        "plan",
        "history",
        "undo",
        "ui",
    ),
    "Set up a zone (for a Zone's owner)": ("init", "import", "take-over", "migrate"),
    "Manage a zone (for a Zone's owner)": ("export", "confirm", "keep", "reconcile", "pause", "resume", "move"),
    "Run dnsapi (for operators)": ("check", "activate", "restore", "release", "crds", "providers"),
}
"""The commands by who uses them, in the order in which help lists them."""

KUBECTL = (
    ("--kubeconfig", "Path of the kubeconfig file to use."),
    ("--context", "The kubeconfig context to use."),
    ("--cluster", "The kubeconfig cluster to use."),
    ("--user", "The kubeconfig user to use."),
    ("--token", "Bearer token for authentication to the API server."),
    ("--as", "User to impersonate."),
    ("--request-timeout", "How long to wait for one request, such as 30s."),
)
"""kubectl's connection options, which are passed on to it."""
HANDED_OVER = {"-n", "--namespace", "--as-group", *(name for name, _ in KUBECTL)}


def command_in(words: list[str]) -> str:
    """Return the command that these arguments begin with, such as "plan" or "migrate status"."""
    is_below = len(words) > 1 and words[1] in GROUPS.get(words[0], ())
    return " ".join(words[: 2 if is_below else 1])


def called() -> str:
    """Return the name by which the program was called, for help texts."""
    name = sys.argv[0].rpartition("/")[2]
    return "kubectl dns" if name == "kubectl-dns" else "dnsapi"
