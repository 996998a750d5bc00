"""Before all sources are read, a RecordSet is deleted only for one of another type, if its objects are read."""

import pytest

from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION
from libdnsapi.sources.objects.endpoints import SourceEndpoint
from libdnsapi.sources.records.plan import Delete, Orphan
from tests.libdnsapi.sources.pipelines.zones import table
from tests.libdnsapi.sources.records.endpoints import OLD, endpoint, existing, kinds, plan

UNREAD = frozenset({"Service/apps/unread"})
CNAME = endpoint("lb.example.net", type_="CNAME")
TEXT = endpoint("verify", type_="TXT")
IPV6 = endpoint("2001:db8::1", type_="AAAA")
UNREAD_IPV4 = endpoint("192.0.2.2", source="unread")
UNREAD_IPV6 = endpoint("2001:db8::2", type_="AAAA", source="unread")
OF_NOBODY = existing(OLD, annotations=existing(OLD).metadata.annotations | {CONTRIBUTORS_ANNOTATION: ""})


@pytest.mark.parametrize(
    ("asked", "stored", "deleted"),
    [
        pytest.param([CNAME], [existing(OLD)], ["A"], id="an address becomes a host name"),
        pytest.param([CNAME], [existing(OLD), existing(IPV6)], ["AAAA", "A"], id="both families do"),
        pytest.param([OLD], [existing(CNAME)], ["CNAME"], id="a host name becomes an address"),
        pytest.param([TEXT], [existing(CNAME)], [], id="a text replaces no host name"),
        pytest.param([CNAME], [existing(TEXT)], [], id="a host name replaces no text"),
        pytest.param([], [existing(OLD)], [], id="nothing replaces it"),
        pytest.param([OLD], [existing(OLD), existing(IPV6)], [], id="it keeps nothing out"),
        pytest.param([CNAME], [existing(OLD, UNREAD_IPV4)], [], id="one of its objects is unread"),
        pytest.param([CNAME], [OF_NOBODY], [], id="its objects are unknown"),
        pytest.param(
            [CNAME],
            [existing(OLD), existing(UNREAD_IPV6), existing(CNAME)],
            [],
            id="an unread object keeps the successor out too",
        ),
    ],
)
def test_what_a_partial_read_deletes(asked: list[SourceEndpoint], stored: list[RecordSet], deleted: list[str]) -> None:
    actions = plan(*asked, existing=tuple(stored), unseen=UNREAD, complete=False)

    deletions = [action for action in actions if isinstance(action, Delete)]
    assert [deletion.type for deletion in deletions] == deleted
    # The comparison of the caches is skipped during a partial read, so none may need it.
    assert not any(deletion.rests_on_absence for deletion in deletions)


def test_a_partial_read_marks_no_orphan() -> None:
    assert Orphan not in kinds(plan(CNAME, existing=(existing(OLD),), table=table(), complete=False))
