"""The comparison before a deletion needs only the rights of a cache, and no bookmarks."""

import asyncio
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from e2e.controlplane import ControlPlane, find_binaries
from e2e.kube import Kube
from libdnsapi.api.meta import ObjectKey, PartialObject, ResourceType
from libdnsapi.runtime.barrier import await_existing, fetch_missing
from libdnsapi.runtime.client import KubernetesClient
from libdnsapi.runtime.connection import connect
from libdnsapi.runtime.informer import Informer
from libdnsapi.runtime.tasks import cancel

CONFIG_MAPS = ResourceType("", "v1", "ConfigMap", "configmaps")
RBAC = "rbac.authorization.k8s.io"


@pytest.fixture(params=[True, False], ids=["watch cache", "no watch cache"])
def plane(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[ControlPlane]:
    plane = ControlPlane.start(tmp_path / "plane", find_binaries(), watch_cache=request.param)
    yield plane
    plane.stop()


def create(admin: Kube, kind: str, name: str) -> None:
    admin.create({"apiVersion": "v1", "kind": kind, "metadata": {"namespace": "default", "name": name}})


def create_reader(admin: Kube) -> None:
    create(admin, "ServiceAccount", "reader")
    head = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": "reader"}}
    rule = {"apiGroups": [""], "resources": ["configmaps"], "verbs": ["list", "watch"]}
    role = {"apiGroup": RBAC, "kind": "ClusterRole", "name": "reader"}
    subject = {"kind": "ServiceAccount", "namespace": "default", "name": "reader"}
    admin.create({**head, "kind": "ClusterRole", "rules": [rule]})
    admin.create({**head, "kind": "ClusterRoleBinding", "roleRef": role, "subjects": [subject]})


async def check_comparison(admin: Kube, informer: Informer[PartialObject], name: str) -> None:
    """Begin and end with a watch that stands still."""
    create(admin, "ConfigMap", name)
    comparing = asyncio.create_task(await_existing(informer))
    await asyncio.wait([comparing], timeout=4)
    assert not comparing.done()
    watching = asyncio.create_task(informer.run())
    await asyncio.wait_for(comparing, 30)
    assert ObjectKey("default", name) in informer.store
    create(admin, "Secret", name)  # the server's version is now ahead of every event of the kind
    await asyncio.wait_for(await_existing(informer), 30)
    await cancel({watching})


async def test_a_comparison_ends_when_the_watch_has_delivered_everything(plane: ControlPlane, tmp_path: Path) -> None:
    with closing(Kube(plane.kubeconfig)) as admin:
        create_reader(admin)
        credentials = await connect(str(plane.kubeconfig_for("default", "reader", tmp_path / "reader")))
        client = KubernetesClient(credentials, field_manager="barrier")
        try:
            informer = Informer(client, CONFIG_MAPS, PartialObject, page=5)
            await informer.catch_up()  # the new rights can take a moment
            await check_comparison(admin, informer, "small")
            for number in range(30):
                create(admin, "ConfigMap", f"map-{number}")
            await informer.catch_up()
            await check_comparison(admin, informer, "large")
            create(admin, "ConfigMap", "unseen")
            assert await fetch_missing(client, CONFIG_MAPS, informer.store, {ObjectKey("default", "unseen")})
            assert not await fetch_missing(client, CONFIG_MAPS, informer.store, {ObjectKey("default", "absent")})
        finally:
            await client.close()
