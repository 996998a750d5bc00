"""The SDK gets the same data as from its own loader, except for the manual."""

from pathlib import Path

import pytest
from botocore.loaders import Loader

from route53_controller.aws.sdk_data import CompactFileLoader


def without_manual(data: object) -> object:
    if isinstance(data, dict):
        return {name: "" if name == "documentation" else without_manual(value) for name, value in data.items()}
    return [without_manual(one) for one in data] if isinstance(data, list) else data


def test_every_service_keeps_its_endpoints() -> None:
    assert Loader(file_loader=CompactFileLoader()).load_data("endpoints") == Loader().load_data("endpoints")


@pytest.mark.parametrize("kind", ["service-2", "endpoint-rule-set-1"])
def test_models_lose_only_their_manual(kind: str) -> None:
    ours, theirs = Loader(file_loader=CompactFileLoader()), Loader()
    for service in ("route53", "sts", "sso", "sso-oidc"):
        assert ours.load_service_model(service, kind) == without_manual(theirs.load_service_model(service, kind))


def test_a_file_in_the_users_data_path_comes_first(tmp_path: Path) -> None:
    (tmp_path / "endpoints.json").write_text('{"version": 3, "partitions": [{"services": {"sts": {}}}]}')
    loader = Loader([str(tmp_path)], file_loader=CompactFileLoader())
    assert loader.load_data("endpoints") == {"version": 3, "partitions": [{"services": {"sts": {}}}]}
