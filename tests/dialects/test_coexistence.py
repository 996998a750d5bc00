"""The sources may not read Provider objects, and must still allow beside a CNAME exactly what core does."""

import pytest

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.provider_table import BUILT_IN, ProviderRow
from libdnsapi.dns.exclusions import allows_beside_cname
from tests.dialects.admission import admission


@pytest.mark.parametrize("row", BUILT_IN, ids=lambda row: row.name)
@pytest.mark.parametrize("name", ["@", "www"])
def test_the_sources_agree_with_each_providers_rule(row: ProviderRow, name: str) -> None:
    storage = admission(row.name).contracts[row.group].storage
    assert storage is not None

    for type_ in set(RecordType) - {RecordType.CNAME}:
        items = {"name": name, "type": "CNAME"}, {"name": name, "type": type_.value}
        assert allows_beside_cname(row.group, "CNAME", type_) is storage.coexistence_allowed(*items, {}), type_
