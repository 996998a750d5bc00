"""Reads the installations, translates them, lets the cluster check the result, and prints it."""

import subprocess
import sys
from collections import Counter
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path

from kubectl_dns.client.cluster import Cluster, Document, collection
from kubectl_dns.inputs.options import ConnectionOptions, namespace_of
from kubectl_dns.migration import chart_values, controller_settings, next_call, report, sharing, target, zones
from kubectl_dns.migration.draft import Draft
from kubectl_dns.migration.installation import Installation
from kubectl_dns.migration.notes import Fate, Option
from kubectl_dns.migration.reading import search, surroundings
from kubectl_dns.migration.request import Request
from kubectl_dns.migration.target import Target
from kubectl_dns.migration.translation import API_VERSION, manifest, translate
from kubectl_dns.start.program import called
from kubectl_dns.terminal import output, yaml_output
from kubectl_dns.terminal.errors import CommandError, ExitCode, RequestError
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS

_VALUES = "# Values for the chart dnsapi, written by kubectl dns migrate external-dns.\n"
_WARNING = "# WARNING: this could publish more than ExternalDNS did. Read the report before you end the preview.\n"


def run(connection: ConnectionOptions, request: Request) -> int:
    """Print the pipelines and the report, and return the exit status."""
    if request.offline and not request.files:
        raise CommandError("--offline needs --filename")
    read = surroundings.read(request.files)
    with ExitStack() as stack:
        cluster = _cluster(stack, connection, request)
        unseen = Target(unchecked=[f"No cluster was asked, so this was not checked: {target.UNSEEN}"])
        installed = unseen if cluster is None else target.look(cluster)
        if cluster is not None and not request.files:
            found = search.in_cluster(cluster, request, namespace_of(connection))
        else:
            found = search.in_files([one for _, one in read], cluster, request, [path for path, _ in read])
        drafts = drafted(found, request, installed)
        for draft in drafts if cluster is not None and installed.is_installed else ():
            _try(draft, cluster, installed)
    values = chart_values.joined(_printed(drafts), installed) if _printed(drafts) else {}
    _write(drafts, values, request.values_file)
    if not installed.namespace and values:
        installed.unchecked.append(f"The steps assume that dnsapi runs in the namespace {target.NAMESPACE}")
    for line in report.lines(drafts, values, installed.unchecked):
        output.say(line)
    for line in next_call.lines(f"{called()} migrate external-dns", connection.flags, request, drafts):
        output.say(line)
    return ExitCode.NO if any(one.has(Fate.REFUSED) or one.has(Fate.WIDER) for one in drafts) else ExitCode.DONE


def _cluster(stack: ExitStack, connection: ConnectionOptions, request: Request) -> Cluster | None:
    """Connect. Files can be translated without a cluster, unless options name one."""
    is_needed = not request.files or bool(connection.flags)
    if request.offline or not (is_needed or _has_context()):
        return None
    try:
        cluster = stack.enter_context(connection.open())
        cluster.request("GET", "/apis")
    except CommandError:
        if is_needed:
            raise
        return None
    return cluster


def _has_context() -> bool:
    try:
        return not subprocess.run(["kubectl", "config", "current-context"], capture_output=True, check=False).returncode  # noqa: S607 — the user's kubectl
    except OSError:
        return False


def drafted(found: Sequence[Installation], request: Request, installed: Target) -> list[Draft]:
    """Translate installations, and choose the Zones of each. Pure."""
    _check_scopes(found, request)
    release = installed.namespace or target.NAMESPACE
    home = request.pipeline_namespace or next(iter(installed.setting("sources", "pipeline-namespace")), release)
    drafts = [
        Draft(one, request.of(one.name, one.title), request.name or name, home, release)
        for one, name in zip(found, _names(found), strict=True)
    ]
    for draft in drafts:
        draft.scope = f"{draft.installation.title}:" if len(drafts) > 1 else ""
        translate(draft)
        for flag in request.of().flags if draft.scope else ():
            words = f"changes every deployment of this call. For this one alone, write --set {flag}=VALUE"
            draft.note(Fate.REMARK, f"--set {flag}", words)
    controller_settings.refuse_differences(drafts)
    for draft in (one for one in drafts if one.has(Fate.REFUSED) and one.is_read and one.lacks_only_options):
        if not (draft.refused & zones.FILTERS or draft.request.zones or request.create_zones):
            zones.refuse_second_zones(draft, installed)
    earlier: list[Draft] = []
    for draft in sorted(_printed(drafts), key=sharing.narrowness):
        if draft.request.zones:
            zones.use_named(draft, installed)
        elif not request.create_zones:
            sharing.share(draft, _printed(earlier))
            if "zones" not in draft.spec:
                zones.refuse_second_zones(draft, installed)
        earlier.append(draft)
    controller_settings.keep_principals(_printed(earlier))
    return [*earlier, *(one for one in drafts if not any(one is other for other in earlier))]


def _check_scopes(found: Sequence[Installation], request: Request) -> None:
    hint = f"Name one of these: {', '.join(one.title for one in found)}"
    if len(found) > 1 and (request.name or request.of().zones):
        raise CommandError("--name and --zone are for one installation", hint)
    if any(sum(scope in {one.name, one.title} for one in found) != 1 for scope in request.scopes):
        raise CommandError("the text before an option's colon must name exactly one deployment", hint)


def _names(found: Sequence[Installation]) -> list[str]:
    """Return a different name for each pipeline."""
    counts = Counter(one.name for one in found)
    names = [one.name if counts[one.name] == 1 else one.title.replace("/", "-") for one in found]
    if twice := [name for name, count in Counter(names).items() if count > 1]:
        raise CommandError(f"several installations have the name {twice[0]}", "Translate each alone, with --name.")
    return names


def _printed(drafts: Sequence[Draft]) -> list[Draft]:
    return [one for one in drafts if not one.has(Fate.REFUSED)]


def _try(draft: Draft, cluster: Cluster | None, installed: Target) -> None:
    """Ask the API server whether it would accept the pipeline. It saves nothing."""
    same = (one for one in installed.pipelines if not one["metadata"].get("namespace"))
    if existing := next((one for one in same if one["metadata"]["name"] == draft.name), None):
        if existing["spec"].get("preview"):
            draft.note(Fate.REMARK, f"the preview {draft.name}", "exists, and is replaced. To keep it, add --name")
        else:
            words = "exists and already publishes. Add --name"
            draft.note(Fate.REFUSED, f"the pipeline {draft.name}", words, Option("--name", "<NAME>"))
        return
    try:
        if cluster is not None and not draft.has(Fate.REFUSED):
            path = collection(CLUSTER_DNS_PROVIDERS.plural, "", API_VERSION)
            for warning in cluster.request("POST", f"{path}?dryRun=All", manifest(draft)).warnings:
                draft.note(Fate.REMARK, "the API server", warning)
    except RequestError as error:
        if error.status in {400, 422} or "denied the request" in error.message:
            draft.note(Fate.REFUSED, "the API server", error.message)
        else:
            installed.unchecked.append(f"The API server has not checked {draft.name}: {error.message}")


def _write_values(file: Path, values: Document) -> None:
    """Replace only a file that this command wrote: the values of both tools are often called values.yaml."""
    if file.is_file() and file.stat().st_size and not file.read_bytes().startswith(_VALUES.encode()):
        raise CommandError(f"{file} exists, and this command did not write it", "Choose another --values-file.")
    file.write_text(_VALUES + yaml_output.text(values))


def _write(drafts: Sequence[Draft], values: Document, file: str | None) -> None:
    try:
        if file and values:
            _write_values(Path(file), values)
    except OSError as error:
        raise CommandError(f"{file}: {error.strerror}") from error
    for draft in _printed(drafts):
        sys.stdout.write(f"---\n{_WARNING if draft.has(Fate.WIDER) else ''}{yaml_output.text(manifest(draft))}")
    sys.stdout.flush()
