"""A plan gives placeholders their values, and refuses nothing for a label that it cannot know."""

from pathlib import Path

import pytest

from tests.apiserver.manifests import Document, changed
from tests.kubectl_dns.commands.plan.manifests import TENANT, namespace, planned, shared


@pytest.mark.parametrize(
    ("name", "more", "is_refused"),
    [
        ("team-b.apps", [], False),
        ("team-c.apps", [], True),
        ("shop.teams", [], False),
        ("shop.teams", [namespace(team="shop")], False),
        ("shop.teams", [namespace(team="blog")], True),
        ("shop.teams", [namespace()], True),
    ],
)
def test_a_name_is_refused_only_for_known_values(
    name: str, more: list[Document], is_refused: bool, tmp_path: Path
) -> None:
    zone = shared(r"{namespace}\.apps|{label:team}\.teams")

    ended = planned(tmp_path, [zone, changed(TENANT, spec__name=name), *more])

    assert (ended.status, "name is not allowed" in ended.out) == (1 if is_refused else 0, is_refused)


def test_a_stored_misplaced_placeholder_gets_a_warning_and_a_new_one_is_refused(tmp_path: Path) -> None:
    zone = shared("{namespace}?")

    assert "name.pattern: must not" in planned(tmp_path, [zone]).out
    assert "get no values" in planned(tmp_path, [changed(zone, spec__protection={})], [zone]).out
