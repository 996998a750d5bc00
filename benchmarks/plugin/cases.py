"""The commands that are timed, each with the nearest command of kubectl. `scene` has the objects that they name."""

from dataclasses import dataclass

from libdnsapi.api.names import PAUSED_ANNOTATION, RECONCILE_REQUEST_ANNOTATION

OWNER, TEAM = "owner", "team"
BOTH = (OWNER, TEAM)
NOBODY = ()
"""The users of a command that needs no cluster. It is timed once, and not at each size and distance."""


@dataclass(frozen=True, slots=True)
class Case:
    """Two command lines, each without the word `kubectl`. In both, {run} is a number that differs in each run."""

    ours: str
    nearest: str
    users: tuple[str, ...] = BOTH
    before: str = ""
    """A command of kubectl that gives each run something to do. It is not timed."""


_ZONE = "zone example.com -n bench"
_GET_ZONE = f"get {_ZONE} -o yaml"
_GET_ALL = "get recordsets -A -o json"
_PAUSE = f"annotate zone spare.example -n bench --overwrite {PAUSED_ANNOTATION}=true"
_RESUME = f"annotate zone spare.example -n bench {PAUSED_ANNOTATION}-"
_DRAFT = "create configmap draft --dry-run=client -o yaml"
_CREATE = "dns create new-{run}.example.com A 192.0.2.9"
_ACCOUNT = "--aws-account-id 123456789012"

CASES = {
    "help": Case("dns --help", "--help", NOBODY),
    "command-help": Case("dns explain --help", "describe --help", NOBODY),
    "completion": Case("__complete dns ex", "__complete ex", NOBODY),
    "crds": Case("dns crds", _DRAFT, NOBODY),
    "providers": Case("dns providers", _DRAFT, NOBODY),
    "init": Case(f"dns init example.org --provider route53 {_ACCOUNT}", _DRAFT, NOBODY),
    "records": Case("dns records", "get recordsets"),
    "records-all": Case("dns records -A", "get recordsets -A", (OWNER,)),
    "problems": Case("dns records --problems", "get recordsets"),
    "explain": Case("dns explain r1.example.com --no-dns", "describe recordset r1"),
    "wait": Case("dns wait r1", "wait recordset/r1 --for=condition=Programmed"),
    "wait-name": Case("dns wait r1.example.com", "wait recordset/r1 --for=condition=Programmed"),
    "wait-ingress": Case("dns wait ingress/web", "wait ingress/web --for=jsonpath={{.status.loadBalancer.ingress}}"),
    "zones": Case("dns zones", "get zonegrants", (TEAM,)),
    "zones-all": Case("dns zones -A", "get zones -A", (OWNER,)),
    "plan": Case("dns plan -f new-{run}.json", "apply --dry-run=server -f new-{run}.json"),
    "history": Case("dns history r1.example.com", "events --for recordset/r1"),
    "undo": Case("dns undo r3.example.com", "get recordset r3 -o yaml"),
    "ui": Case("dns ui --no-open --no-dns", "get zones,recordsets"),
    "import": Case("dns import example.com.zone --zone bench/example.com", _GET_ZONE, (OWNER,)),
    "export": Case("dns export bench/example.com", _GET_ALL, (OWNER,)),
    "check": Case("dns check --no-dns", "get deployments,customresourcedefinitions -A", (OWNER,)),
    "confirm": Case("dns confirm bench/example.com --dry-run", _GET_ZONE, (OWNER,)),
    "keep": Case("dns keep bench/example.com --dry-run", _GET_ZONE, (OWNER,)),
    "move": Case("dns move shop/r1 --to team-0 --dry-run", "get recordset r1 -o yaml", (OWNER,)),
    "activate": Case("dns activate bench/spare.example --dry-run", _GET_ZONE, (OWNER,)),
    "take-over": Case("dns take-over -n bench --dry-run", _GET_ALL, (OWNER,)),
    "restore": Case("dns restore --in-cluster --dry-run", _GET_ALL, (OWNER,)),
    "release": Case("dns release -A --dry-run", _GET_ALL, (OWNER,)),
    "migrate-external-dns": Case(f"dns migrate external-dns -f external-dns.json {_ACCOUNT}", "get zones -A", (OWNER,)),
    "migrate-status": Case("dns migrate status old.example", _GET_ALL, (OWNER,)),
    "migrate-remove-markers": Case("dns migrate remove-markers old.example --dry-run", _GET_ALL, (OWNER,)),
    # These write. They come last, so that the controllers are at rest while the others run.
    "pause": Case("dns pause bench/spare.example", _PAUSE, (OWNER,), before=_RESUME),
    "resume": Case("dns resume bench/spare.example", _RESUME, (OWNER,), before=_PAUSE),
    "reconcile": Case(
        "dns reconcile bench/spare.example",
        f"annotate zone spare.example -n bench --overwrite {RECONCILE_REQUEST_ANNOTATION}={{run}}",
        (OWNER,),
        before=_RESUME,
    ),
    "set": Case(
        "dns set r2.example.com A --ttl 6{run}",
        """patch recordset r2 --type=merge --patch='{{"spec": {{"ttl": 6{run}}}}}'""",
    ),
    "create": Case(_CREATE, "create -f new-{run}.json"),
    # By default `create` also waits until the provider has accepted the record, and kubectl does not.
    "create-no-wait": Case(f"{_CREATE} --timeout 0s", "create -f new-{run}.json"),
}
