"""Today's CRDs accept what 0.5.0 and later releases stored, and today's models read all of it."""

import json
from functools import cache

import jsonschema_rs
import pytest

from libdnsapi.api.meta import JsonObject
from tests.golden.scenes import (
    DEFAULTS,
    EVERYDAY,
    LAST,
    RELATED,
    SCENES,
    WITH_PIPELINES,
    Scene,
    pipeline_scene,
    related_scenes,
)
from tools.crds import definition
from tools.kinds import KINDS

BY_NAME = {kind.resource.kind: kind for kind in KINDS}
WITH_SEVERAL_SITES = (*RELATED, *EVERYDAY, *DEFAULTS)


def closed(schema: object) -> object:
    """Return a schema that refuses the fields which the API server would drop."""
    if not isinstance(schema, dict):
        return schema
    found = {key: closed(value) for key, value in schema.items()}
    is_open = found.get("x-kubernetes-preserve-unknown-fields") or found.get("type") != "object"
    return found if is_open or "properties" not in found else found | {"additionalProperties": False}


@cache
def validator(kind: str) -> jsonschema_rs.Draft4Validator:
    schema = closed(definition(BY_NAME[kind])["spec"]["versions"][0]["schema"]["openAPIV3Schema"])
    return jsonschema_rs.Draft4Validator(schema, validate_formats=False)


def scenes_of(release: str) -> list[Scene]:
    return [
        *(pipeline_scene(name) for name in WITH_PIPELINES if name == release),
        *(read() for name, read in SCENES.items() if name.startswith(release)),
        *(next(iter(related_scenes(name).values())) for name in WITH_SEVERAL_SITES if name.startswith(release)),
    ]


def content(document: JsonObject) -> JsonObject:
    """Return spec and status. The history writes whole seconds with six zeros, and the models without."""
    text = json.dumps({key: document.get(key) for key in ("spec", "status")})
    return json.loads(text.replace('.000000Z"', 'Z"'))


@pytest.mark.parametrize("kind", BY_NAME)
def test_no_field_of_the_last_release_is_refused_or_lost(kind: str, stored: list[JsonObject]) -> None:
    found = [one for one in stored if one["kind"] == kind]

    assert found
    for one in found:
        validator(kind).validate(one | {"metadata": {}})
        assert content(BY_NAME[kind].model.model_validate(one).to_json()) == content(one)


@pytest.fixture(scope="module")
def stored() -> list[JsonObject]:
    """Each version of each object. Signed Zones, followers and most providers are recorded only from 0.5.0."""
    scenes = [*scenes_of("dc81bcef"), *scenes_of("191826bc"), *scenes_of("35d221d0"), *scenes_of(LAST)]
    objects = (one for recorded in scenes for _, one in recorded.objects)
    return list({(one["metadata"]["uid"], one["metadata"]["resourceVersion"]): one for one in objects}.values())
