"""Today's CRDs accept what each release stored, and today's models read all of it."""

import json
from functools import cache

import jsonschema_rs
import pytest

from libdnsapi.api.meta import JsonObject
from tests.golden.scenes import (
    DEFAULTS,
    EVERYDAY,
    RELATED,
    SCENES,
    WITH_PIPELINES,
    WITHHELD,
    Scene,
    pipeline_scene,
    related_scenes,
)
from tools.crds import definition
from tools.kinds import KINDS

BY_NAME = {kind.resource.kind: kind for kind in KINDS}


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


def read_all_scenes() -> list[Scene]:
    scenes = [read() for read in SCENES.values()]
    scenes += map(pipeline_scene, WITH_PIPELINES)
    for name in (*RELATED, *EVERYDAY, *DEFAULTS, *WITHHELD.values()):
        scenes.append(next(iter(related_scenes(name).values())))  # each site's scene has all objects
    return scenes


def content(document: JsonObject) -> JsonObject:
    """Return spec and status. The history writes whole seconds with six zeros, and the models without."""
    text = json.dumps({key: document.get(key) for key in ("spec", "status")})
    return json.loads(text.replace('.000000Z"', 'Z"'))


@pytest.mark.parametrize("kind", BY_NAME)
def test_no_field_of_any_release_is_refused_or_lost(kind: str, stored: list[JsonObject]) -> None:
    found = [one for one in stored if one["kind"] == kind]

    assert found
    for one in found:
        validator(kind).validate(one | {"metadata": {}})
        assert content(BY_NAME[kind].model.model_validate(one).to_json()) == content(one)


@pytest.fixture(scope="module")
def stored() -> list[JsonObject]:
    """Each version of each object."""
    objects = (one for recorded in read_all_scenes() for _, one in recorded.objects)
    return list({(one["metadata"]["uid"], one["metadata"]["resourceVersion"]): one for one in objects}.values())
