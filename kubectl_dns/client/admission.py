"""Detects whether the webhook checks RecordSets. Without it, a dry run checks neither Zone rules nor conflicts."""

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.names import API_VERSION

ABSENT = {"name": "absent.example", "version": "v1"}


def is_webhook_running(cluster: Cluster, namespace: str) -> bool:
    """Return True if the server warns about a RecordSet that only the webhook objects to, or refuses the dry run.

    Raises RequestError if the server fails.
    """
    spec = {"zoneRef": {"name": "absent"}, "provider": ABSENT, "type": "A", "name": "absent", "ttl": 60}
    spec |= {"a": {"addresses": ["192.0.2.1"]}}
    metadata = {"namespace": namespace, "generateName": "check-"}
    probe = {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": spec}
    path = f"/apis/{API_VERSION}/namespaces/{namespace}/recordsets?dryRun=All"
    try:
        return bool(cluster.request("POST", path, probe).warnings)
    except RequestError as error:
        if error.is_failure:
            raise
        return True
