"""The examples of each command, for its `--help` and for docs/reference/commands.md. Imports nothing."""

EXAMPLES = {
    "explain": {
        "Find out why a name does not work": "kubectl dns explain www.example.com -n team-a",
        "Check all host names of an Ingress": "kubectl dns explain ingress/shop -n team-a",
        "Check one type, without DNS queries": "kubectl dns explain example.com MX -n team-a --no-dns",
    },
    "records": {
        "List the records of a namespace": "kubectl dns records -n team-a",
        "List the names that do not work, and why": "kubectl dns records -A --problems",
        "Find the names that point into a network": "kubectl dns records -A --points-to 192.0.2.0/24",
        "List the names below a subdomain": "kubectl dns records '*.shop.example.com' -A",
    },
    "wait": {
        "Wait until the host names of an Ingress are published": "kubectl dns wait ingress/shop -n team-a",
        "Wait for the manifests that you have just applied": "kubectl dns wait -f deploy/ -n team-a",
        "Wait until the name servers answer": "kubectl dns wait www.example.com -n team-a --for resolvable",
    },
    "zones": {
        "See which names your namespace may use": "kubectl dns zones -n team-a",
        "List all Zones, and check their delegations in DNS": "kubectl dns zones -A --dns",
    },
    "create": {
        "Create a record, and wait until it is live": (
            "kubectl dns create www.example.com A 192.0.2.10 -n team-a --wait"
        ),
        "Create a record with two values that contain spaces": (
            "kubectl dns create example.com MX '10 mx1.example.net' '20 mx2.example.net' \\\n  -n team-a"
        ),
        "Print a manifest for Git, and create nothing": (
            "kubectl dns create docs.example.com CNAME pages.example.net -n team-a \\\n  --dry-run=client -o yaml"
        ),
    },
    "set": {
        "Point a name to another address": "kubectl dns set www.example.com A 192.0.2.20 -n team-a --wait",
        "Change only the TTL": "kubectl dns set www.example.com A --ttl 1h -n team-a",
        "Add a TXT value, and keep the others": "kubectl dns set example.com TXT verification=4f9a2c --add -n team-a",
    },
    "plan": {
        "Preview a folder of manifests before you apply it": "kubectl dns plan -f deploy/ -n team-a",
        "Write a comment for a pull request, with the manifests that it removes": (
            "kubectl dns plan -f deploy/ --old ../main/deploy/ -n team-a -o markdown"
        ),
        "Check manifests without a cluster": "kubectl dns plan -f deploy/ --offline",
    },
    "history": {
        "Show the changes of a name": "kubectl dns history www.example.com -n team-a",
        "Show the changes of a Zone in the last two hours": (
            "kubectl dns history --zone dns-platform/example.com --since 2h"
        ),
    },
    "undo": {
        "Undo the last change of a name: save the manifests, then apply them": (
            "kubectl dns undo www.example.com -n team-a > undo.yaml"
        ),
        "Do the same for all changes of a Zone in the last 20 minutes": (
            "kubectl dns undo --zone dns-platform/example.com --since 20m > undo.yaml"
        ),
    },
    "ui": {
        "Open the read-only console": "kubectl dns ui",
        "As a Zone's owner, also confirm deletions and pause Zones in it": "kubectl dns ui --allow-changes",
    },
    "init": {
        "Use an existing Route 53 zone, admit a team, and publish its Ingresses": (
            "kubectl dns init example.com --provider route53 \\\n"
            "  --aws-account-id 123456789012 --zone-id Z0123456789ABCDEFGHIJ \\\n"
            "  --owner team-a > zone.yaml"
        ),
        "Create a new zone at Cloudflare, in which every namespace may publish": (
            "kubectl dns init example.com --provider cloudflare --all-namespaces \\\n  > zone.yaml"
        ),
        "Use a zone on your own DNS server": (
            "kubectl dns init example.com --provider rfc2136 --public \\\n"
            "  --rfc2136-host ns1.example.net --rfc2136-tsig-keyname dnsapi > zone.yaml"
        ),
    },
    "import": {
        "Write RecordSets for the records that the provider already has": (
            "kubectl dns import --zone dns-platform/example.com > recordsets.yaml"
        ),
        "Read a zone file, and give the names below `apps` to a team": (
            "kubectl dns import example.com.zone --zone dns-platform/example.com \\\n"
            "  --owner 'team-a=*.apps' > recordsets.yaml"
        ),
    },
    "take-over": {
        "Take over a hand-made record that an Ingress or RecordSet asks for": "kubectl dns take-over www.example.com",
        "Only list the records that one team waits for": "kubectl dns take-over -n team-a --dry-run",
        "Go through all Zones of a namespace": "kubectl dns take-over -n dns-platform",
    },
    "restore": {
        "Begin to restore a backup in a new cluster": "kubectl dns restore ledger.json",
        "After you have applied your manifests, review the changes and finish": "kubectl dns restore",
    },
    "migrate": {
        "Translate the ExternalDNS that runs in the cluster": "kubectl dns migrate external-dns > pipeline.yaml",
        "After you have applied the result, see what the switch would do": "kubectl dns migrate status external-dns",
    },
    "migrate external-dns": {
        "Translate the ExternalDNS that runs in the cluster": (
            "kubectl dns migrate external-dns \\\n  --values-file migrate-values.yaml > pipeline.yaml"
        ),
        "Translate its Helm values, without a cluster": (
            "kubectl dns migrate external-dns -f values.yaml --offline > pipeline.yaml"
        ),
    },
    "migrate status": {
        "See what the switch would do to each name": "kubectl dns migrate status external-dns",
    },
    "migrate remove-markers": {
        "See which markers would be removed": "kubectl dns migrate remove-markers external-dns --dry-run",
        "Remove them": "kubectl dns migrate remove-markers external-dns",
    },
    "export": {
        "Back up a Zone and its RecordSets": "kubectl dns export dns-platform/example.com > backup.yaml",
        "Write a zone file that also has the unmanaged records": (
            "kubectl dns export dns-platform/example.com --unmanaged -o bind \\\n  > example.com.zone"
        ),
        "Write the records of your team as a table": "kubectl dns export example.com -n team-a -o csv > records.csv",
    },
    "confirm": {
        "List the held deletions, and confirm them after a question": "kubectl dns confirm dns-platform/example.com",
        "Confirm only the deletions of some namespaces": "kubectl dns confirm dns-platform/example.com --only 'pr-*'",
        "End the deletion delay of one name": "kubectl dns confirm dns-platform/example.com www.example.com",
    },
    "keep": {
        "Keep the records of all held deletions, and save their manifests": (
            "kubectl dns keep dns-platform/example.com >> kept.yaml"
        ),
        "Keep only the records of one team": "kubectl dns keep dns-platform/example.com --only team-a >> kept.yaml",
    },
    "reconcile": {
        "Check a Zone for drift now": "kubectl dns reconcile dns-platform/example.com",
    },
    "pause": {
        "Stop all changes of a Zone at the provider": "kubectl dns pause dns-platform/example.com",
    },
    "resume": {
        "End the pause of a Zone": "kubectl dns resume dns-platform/example.com",
    },
    "move": {
        "Give the RecordSet `www` of team-a to team-b": "kubectl dns move team-a/www --to team-b",
        "Only check that this is allowed": "kubectl dns move team-a/www --to team-b --dry-run",
    },
    "check": {
        "Check the installation": "kubectl dns check",
        "After an upgrade, wait up to five minutes until nothing fails": "kubectl dns check --wait 5m",
        "Before an installation, check the cluster and your permissions": "kubectl dns check --pre",
    },
    "activate": {
        "See what a switch to the cluster `green` would change": "kubectl dns activate --context green --dry-run",
        "Make that cluster the active one": "kubectl dns activate --context green",
    },
    "release": {
        "After an uninstall, list the objects that still have finalizers": "kubectl dns release -A --dry-run",
        "Remove the finalizers that block the deletion of a namespace": "kubectl dns release -n team-a",
    },
    "crds": {
        "Write all CRDs to a file, to install them without Helm": "kubectl dns crds > crds.yaml",
        "Print the CRD of one kind": "kubectl dns crds recordsets",
    },
    "providers": {
        "Write all Provider objects to a file, to install them without Helm": "kubectl dns providers > providers.yaml",
        "Print the Provider object of Route 53": "kubectl dns providers route53",
    },
}
"""For each command: what somebody wants to do, and the line for a shell that does it. The common case comes first."""


def format_examples(command: str) -> str:
    """Return the section "Examples:" of a command's help, in the layout of kubectl's."""
    blocks = []
    for purpose, typed in EXAMPLES[command].items():
        lines = [f"# {purpose}", *typed.splitlines()]
        blocks.append("".join(f"  {line}\n" for line in lines))
    return "Examples:\n" + "\n".join(blocks)
