"""Reads the installations, translates them, lets the cluster check the result, and prints it."""

import subprocess
import sys
from collections.abc import Sequence
from contextlib import ExitStack
from pathlib import Path

from kubectl_dns.client.cluster import Cluster, Document, collection
from kubectl_dns.commands.migrate.external_dns import chart_values, next_call, report, special_names, target
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.drafting import drafted, printed
from kubectl_dns.commands.migrate.external_dns.notes import Option, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading import parsing, search
from kubectl_dns.commands.migrate.external_dns.reading.source_objects import SourceFinder
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.commands.migrate.external_dns.translation import API_VERSION, manifest
from kubectl_dns.commands.migrate.external_dns.unfollowed_filters import warn_of_unfollowed_filters
from kubectl_dns.inputs.options import ConnectionOptions, namespace_of
from kubectl_dns.start.program import called
from kubectl_dns.terminal import manual, output, yaml_output
from kubectl_dns.terminal.errors import CommandError, ExitCode, RequestError
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS

_VALUES = "# Values for the chart dnsapi, written by kubectl dns migrate external-dns.\n"
_WARNING = "# WARNING: this could publish more than ExternalDNS did. Read the report before you end the preview.\n"


def run(connection: ConnectionOptions, request: Request) -> int:
    """Print the pipelines and the report, and return the exit status."""
    if request.offline and not request.files:
        raise CommandError("--offline needs --filename")
    drafts, installed = _read_and_translate(connection, request)

    pipelines = printed(drafts)
    values = chart_values.joined(pipelines, installed) if pipelines else {}
    _write(drafts, values, request.values_file)

    if values and not installed.namespace:
        installed.unchecked.append(f"The steps assume that dnsapi runs in the namespace {manual.NAMESPACE}")
    for line in report.lines(drafts, values, installed.unchecked):
        output.say(line)
    for line in next_call.spell_next_call(f"{called()} migrate external-dns", request, drafts):
        output.say(line)

    needs_attention = any(draft.has(SettingOutcome.REFUSED) or draft.has(SettingOutcome.WIDER) for draft in drafts)
    return ExitCode.NO if needs_attention else ExitCode.DONE


def _read_and_translate(connection: ConnectionOptions, request: Request) -> tuple[list[Draft], Target]:
    """Return a draft for each installation of ExternalDNS, and what is known about dnsapi's installation."""
    placed = parsing.read(request.files)
    documents = [document for _, document in placed]
    with ExitStack() as stack:
        cluster = _cluster(stack, connection, request)
        if cluster is None:
            installed = Target(unchecked=[f"No cluster was asked, so this was not checked: {target.UNSEEN}"])
        else:
            installed = target.look(cluster)

        if cluster is not None and not request.files:
            found = search.find_in_cluster(cluster, request, namespace_of(connection))
        else:
            found = search.find_in_files(documents, cluster, request, [path for path, _ in placed])

        drafts = drafted(found, request, installed)
        special_names.admit_published(printed(drafts), installed, SourceFinder(cluster, documents).find_requests)
        warn_of_unfollowed_filters(printed(drafts), installed)
        if cluster is not None and installed.is_installed:
            for draft in drafts:
                _try(draft, cluster, installed)
    return drafts, installed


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


def _try(draft: Draft, cluster: Cluster, installed: Target) -> None:
    """Ask the API server whether it would accept the pipeline. It saves nothing."""
    existing = next((pipeline for pipeline in installed.pipelines if pipeline.key == draft.key), None)
    if existing is not None:
        if existing.spec.preview:
            draft.note(
                SettingOutcome.REMARK, f"the preview {draft.name}", "exists, and is replaced. To keep it, add --name"
            )
        else:
            words = "exists and already publishes. Add --name"
            draft.note(SettingOutcome.REFUSED, f"the pipeline {draft.name}", words, Option("--name", "<NAME>"))
        return
    if draft.has(SettingOutcome.REFUSED):
        return
    path = collection(CLUSTER_DNS_PROVIDERS.plural, "", API_VERSION)
    try:
        for warning in cluster.request("POST", f"{path}?dryRun=All", manifest(draft)).warnings:
            draft.note(SettingOutcome.REMARK, "the API server", warning)
    except RequestError as error:
        if error.status in {400, 422} or "denied the request" in error.message:
            draft.note(SettingOutcome.REFUSED, "the API server", error.message)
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
    for draft in printed(drafts):
        sys.stdout.write(
            f"---\n{_WARNING if draft.has(SettingOutcome.WIDER) else ''}{yaml_output.text(manifest(draft))}"
        )
    sys.stdout.flush()
