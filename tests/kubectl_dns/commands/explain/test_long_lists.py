"""`explain` reads as models only the RecordSets that matter to its name."""

import pytest

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.models import RecordSet
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster, claim


@pytest.mark.parametrize(("typed", "status"), [("host-7.example.com", 0), ("rset/host-7", 0), ("free.example.com", 1)])
def test_few_record_sets_of_a_large_zone_are_read(monkeypatch: pytest.MonkeyPatch, typed: str, status: int) -> None:
    names = [f"host-{number}" for number in range(100)]
    MemoryCluster(
        monkeypatch, PUBLIC, *(claim(name, spec__name=name, status__fqdn=f"{name}.example.com") for name in names)
    )
    read_model = RecordSet.read
    read_names = []

    def note_read(document: Document) -> RecordSet:
        read_names.append(document["metadata"]["name"])
        return read_model(document)

    monkeypatch.setattr(RecordSet, "read", note_read)
    ended = called("explain", "--no-dns", "--namespace=team-a", typed)

    assert ended.status == status
    assert set(read_names) <= {"host-7"}
