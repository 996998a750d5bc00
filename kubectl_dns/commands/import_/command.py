"""`kubectl dns import`: manifests for the records of a zone that exists. Nothing is written to the cluster."""

from functools import partial
from pathlib import Path
from typing import Any

import click
from click.core import ParameterSource

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.commands.import_ import FORMATS, formats
from kubectl_dns.commands.import_.run import read_content, run
from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ZONE, ConnectionOptions, connected, namespace_of
from kubectl_dns.inputs.options import output as output_option
from kubectl_dns.objects import claims, grants, reading
from kubectl_dns.objects.models import RecordSet, Zone
from kubectl_dns.objects.zone_contents import ZoneContents, read_contents
from kubectl_dns.readers import files
from kubectl_dns.readers.found import Read
from kubectl_dns.start.help_layout import CommandWithExamples
from kubectl_dns.terminal import output
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.provider_table import BUILT_IN
from libdnsapi.api.reasons import Reason


@click.command("import", cls=CommandWithExamples)
@click.argument("file", type=click.Path(allow_dash=True), required=False)
@click.option(
    "--zone",
    type=ZONE,
    required=True,
    metavar="[NAMESPACE/]ZONE",
    help="The Zone of the RecordSets. NAMESPACE/NAME needs no cluster. A name or domain is looked up in the cluster.",
)
@click.option("--domain", default="", help="The zone's domain, if FILE does not contain it.")
@click.option(
    "--owner",
    "owners",
    multiple=True,
    metavar="NAMESPACE[=NAMES]",
    help="Put these names into another namespace, such as 'team-a=*.apps,www'. A lone * is all imported names. "
    "Without NAMES, it gets NAMESPACE.DOMAIN and the names below that. Can be given several times.",
)
@click.option(
    "--format", "form", type=click.Choice(FORMATS), help="The file's format. Default: detected from the content."
)
@click.option(
    "--provider",
    default="",
    metavar="PROVIDER",
    help=f"The Zone's DNS provider: {', '.join(row.name for row in BUILT_IN)} or NAME/VERSION. "
    "Default: the one that FILE names, else a guess.",
)
@click.option(
    "--zone-id",
    default="",
    metavar="ID",
    help="The zone's id at its provider. Chooses a zone of a Terraform state, and is needed for aliases within a zone.",
)
@click.option(
    "--default-ttl",
    type=click.IntRange(1, 2**31 - 1),
    metavar="SECONDS",
    help="TTL of records that have none. Default: 3600 for octoDNS; 300 for DNSEndpoints, tables and without FILE.",
)
@click.option(
    "--octodns-target",
    default="",
    metavar="NAME",
    help="The provider's name in octoDNS's configuration, for records with `included` or `excluded`.",
)
@click.option(
    "--include-root",
    type=click.Path(exists=True, file_okay=False, path_type=Path),
    metavar="FOLDER",
    help="Also allow included files below this folder. Default: only below the folder of FILE.",
)
@click.option(
    "--name-suffix",
    default="",
    metavar="WORD",
    help="End each object's name with .WORD, such as 'private' for a second Zone of the same domain.",
)
@click.option("--adopt/--no-adopt", default=True, show_default=True, help="Take over the existing DNS records.")
@click.option(
    "--protect", is_flag=True, help="Also write the Zone with spec.protection, if it lacks that. Needs the cluster."
)
@click.option("--removed", type=click.Path(dir_okay=False), help="Write Terraform's `removed` blocks to this file.")
@click.option("--all", "everything", is_flag=True, help="List every record set that is changed or left out.")
@click.option(
    "--strict",
    is_flag=True,
    help="Exit with 1 if a record set or a part of its meaning is left out, except SOA, apex NS and ACME tokens.",
)
@output_option("yaml", "json")
@partial(connected, namespace_help="Namespace of the RecordSets. Default: as in FILE's RecordSets, else the Zone's.")
def command(connection: ConnectionOptions, zone: str, provider: str, **options: Any) -> int:  # noqa: ANN401 — click hands over one argument an option
    """Write RecordSets for the records of FILE (- for standard input), or for the Zone's unmanaged records.

    Unmanaged records are those at the DNS provider that no RecordSet owns. Without FILE, it reads their list from the
    cluster, so you need no access to the provider. The Zone must have the annotation dns.appthrust.io/list-unmanaged,
    which `init` sets.

    FILE is a zone file (also from `dig AXFR`, Cloudflare, DNSControl or cli53), an octoDNS file or folder, the output
    of `aws route53 list-resource-record-sets`, `gcloud dns record-sets list --format json`, `az network dns record-set
    list` or `terraform show -json`, DNSEndpoints, RecordSets, or a result of `export`.

    FILE can also be a table (CSV or TSV) whose header names the columns, such as name, type, ttl and value. If the
    cluster has a RecordSet for a row, the output is that RecordSet with the row's values. A table that `export` wrote
    always needs the cluster, and its new rows adopt existing records only with --adopt. Other tables need no cluster if
    you give --zone NAMESPACE/NAME and --domain.

    The RecordSets are checked by the provider's rules, without a cluster. A summary on standard error names what is
    guessed, changed or left out.

    Exit status: 0 written; 1 no RecordSet is written, or with --strict something is left out; 2 an error, such as an
    unreadable FILE.
    """
    content = b"" if options["file"] is None else read_content(options["file"])
    options["content"] = content
    table = None
    if content and isinstance(content, bytes):
        table = formats.find_table(files.decoded(content), options["form"])
    namespace = connection.namespace
    needs_zone = "/" not in zone or options["protect"]

    if options["file"] is None:
        stored_zone, options["file"] = _read_unmanaged(zone, connection, options["default_ttl"])
    elif table and (table.is_export or needs_zone or not options["domain"]):
        contents = _read_contents(zone, connection, protect=options["protect"])
        stored_zone = contents.zone
        namespace = namespace or contents.team
        options |= _choose_table_options(contents.record_sets, is_export=table.is_export, adopt=options["adopt"])
    elif needs_zone:
        stored_zone = _look_up_zone(zone, connection, protect=options["protect"])
    else:
        return run(zone=zone, provider=provider, namespace=namespace, **options)

    provider = provider or str(stored_zone.spec.provider)
    return run(zone=str(stored_zone.key), provider=provider, namespace=namespace, stored_zone=stored_zone, **options)


def _choose_table_options(record_sets: list[RecordSet], *, is_export: bool, adopt: bool) -> dict[str, object]:
    """Return the arguments of `run` for a table. The new rows of an exported one adopt only on request."""
    is_default = click.get_current_context().get_parameter_source("adopt") is ParameterSource.DEFAULT
    if is_export and is_default:
        return {"record_sets": record_sets, "adopt": False}
    if not adopt:
        return {"record_sets": list(map(_drop_failed_adoption, record_sets))}
    return {"record_sets": record_sets}


def _read_unmanaged(text: str, connection: ConnectionOptions, default_ttl: int | None) -> tuple[Zone, Read]:
    from kubectl_dns.commands.import_ import unmanaged  # noqa: PLC0415 — slow imports that a file does not need
    from kubectl_dns.objects import inventory  # noqa: PLC0415 — the same

    with connection.open() as cluster, cluster.read_ahead(reading.make_list_path(RecordSet)):
        key = typed_names.find_zone(cluster, text, namespace_of(connection))
        zone = reading.get_object(cluster, Zone, key)
        record_sets = reading.list_visible(cluster, RecordSet, key.namespace)
        return zone, unmanaged.read(zone, inventory.read_inventory(cluster, zone), record_sets, default_ttl)


def _drop_failed_adoption(claim: RecordSet) -> RecordSet:
    """Let --no-adopt mend the result of an earlier import that found nothing to adopt."""
    if claims.describe_record(claim, {}).summary.reason != Reason.EXTERNAL_RESOURCE_NOT_FOUND:
        return claim
    spec = {name: value for name, value in claims.spec_document(claim).items() if name != "adoption"}
    return RecordSet.read(claim.document | {"spec": spec})


def _read_contents(text: str, connection: ConnectionOptions, *, protect: bool) -> ZoneContents:
    try:
        with connection.open() as cluster:
            namespace = namespace_of(connection)
            contents = read_contents(cluster, typed_names.find_zone(cluster, text, namespace), lambda: namespace)
    except CommandError as error:
        hint = "Without a cluster, a table needs --zone NAMESPACE/NAME and --domain, and no column `recordset`."
        raise CommandError(f"--zone {text}: {error.message}", *error.hints, hint) from error
    if protect and contents.team:
        raise CommandError("--protect is for the Zone's owner")
    return contents


def _look_up_zone(text: str, connection: ConnectionOptions, *, protect: bool) -> Zone:
    """Return the Zone of a name or domain. --namespace is for the RecordSets, so it does not limit the search."""
    try:
        with connection.open() as cluster:
            key = typed_names.find_zone(cluster, text, namespace_of(connection))
            tenant = "" if protect else namespace_of(connection)
            return _read_zone(cluster, key, tenant, has_namespace=bool(connection.namespace))
    except CommandError as error:
        hint = "With --zone NAMESPACE/NAME, no cluster is needed. Only --protect always reads the Zone."
        raise CommandError(f"--zone {text}: {error.message}", *error.hints, hint) from error


def _read_zone(cluster: Cluster, key: ObjectKey, tenant: str, *, has_namespace: bool) -> Zone:
    """Return a Zone, or its domain and provider from a ZoneGrant in the namespace `tenant`."""
    try:
        return reading.get_object(cluster, Zone, key)
    except RequestError as error:
        if not tenant or error.status != FORBIDDEN:
            raise
        grant = next((grant for grant in grants.read_granted(cluster, tenant) if grant.zone_ref.key == key), None)
        if grant is None:
            raise
    if not has_namespace:
        output.say(f"You may not read the Zone. For RecordSets of your own, add --namespace {tenant}")
    spec = {"domainName": grant.domain_name, "provider": grant.provider.to_json()}
    return Zone.read({"metadata": grant.zone_ref.to_json(), "spec": spec})
