"""Reads objects from the cluster as models, as far as the user may."""

from collections.abc import Iterable, Sequence

from kubectl_dns.client.cluster import Cluster, Document, list_path
from kubectl_dns.client.gaps import GapCause
from kubectl_dns.client.kind_reader import KindReader
from kubectl_dns.objects.models import Stored
from kubectl_dns.terminal.commands import warn_once
from kubectl_dns.terminal.errors import FORBIDDEN, CommandError, RequestError
from libdnsapi.api.meta import ObjectKey


class SharingCluster(Cluster):
    """A connection that returns the same documents again and again. Each of them is read into a model only once."""

    models: dict[int, Stored]
    """By the id of their document, which they keep alive."""

    def share_model[S: Stored](self, model: type[S], document: Document) -> S:
        """Return the model of a document."""
        known = self.models.get(id(document))
        if not isinstance(known, model):
            known = read_stored(model, document)
            self.models[id(document)] = known
        return known


def read_stored[S: Stored](model: type[S], document: Document) -> S:
    """Return the model of an object from the API server. The user is told if a part of it is not understood."""
    stored = model.read(document)
    if stored.unfit:
        kind = model.resource.kind
        fields = ", ".join(stored.unfit)
        problem = f"This version of kubectl dns does not understand {fields} of {kind} {stored.key}."
        warn_once(f"{kind} {fields}", f"{problem} Install the version that the cluster runs.")
    return stored


def read_listed[S: Stored](cluster: Cluster | None, model: type[S], document: Document) -> S:
    """Return the model of an entry of a list. It is the shared one if the list came from a SharingCluster."""
    if isinstance(cluster, SharingCluster):
        return cluster.share_model(model, document)
    return read_stored(model, document)


def get_object[S: Stored](cluster: Cluster, model: type[S], key: ObjectKey) -> S:
    """Return one object. Raises RequestError, with status 404 if it does not exist."""
    resource = model.resource
    return read_stored(model, cluster.get(resource.plural, key.name, key.namespace, resource.api_version))


def find_object[S: Stored](cluster: Cluster, model: type[S], key: ObjectKey) -> S | None:
    """Return one object, or None if it does not exist."""
    resource = model.resource
    document = cluster.find(resource.plural, key, resource.api_version)
    return None if document is None else read_stored(model, document)


def find_readable[S: Stored](cluster: Cluster, model: type[S], key: ObjectKey) -> S | None:
    """Return one object, or None if it does not exist or may not be read."""
    try:
        return find_object(cluster, model, key)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return None


def list_objects[S: Stored](
    cluster: Cluster, model: type[S], namespace: str = "", selector: str = "", *, exact: bool = True
) -> list[S]:
    """Return the objects of a namespace, or of all if it is "". `Cluster.list` explains `exact`."""
    resource = model.resource
    documents = cluster.list(resource.plural, namespace, resource.api_version, selector, exact=exact)
    return [read_listed(cluster, model, document) for document in documents]


def make_list_path(model: type[Stored], namespace: str = "", selector: str = "", *, exact: bool = True) -> str:
    """Return the path that `list_objects` requests first, for `Cluster.read_ahead`."""
    resource = model.resource
    return list_path(resource.plural, namespace, resource.api_version, selector, exact=exact)


def list_or_explain_gap[S: Stored](cluster: Cluster, model: type[S], selector: str = "") -> list[S] | GapCause:
    """Return the objects of all namespaces, or the cause if that list is refused."""
    try:
        return list_objects(cluster, model, selector=selector)
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
        return GapCause.of_error(error)


def list_requested[S: Stored](
    cluster: Cluster, model: type[S], namespace: str, selector: str = "", *, exact: bool = True
) -> list[S]:
    """List objects in the namespace that the user asked for ("" for all). A refusal of all namespaces gets a hint."""
    try:
        return list_objects(cluster, model, namespace, selector, exact=exact)
    except RequestError as error:
        if namespace or error.status != FORBIDDEN:
            raise
        raise CommandError(error.message, "You may not list all namespaces. Name yours with --namespace.") from error


def list_all_or_own_namespace[S: Stored](cluster: Cluster, model: type[S], namespace: str) -> tuple[list[S], bool]:
    """List objects in all namespaces, or in one if that is forbidden. Also return whether the list is complete."""
    try:
        return list_objects(cluster, model), True
    except RequestError as error:
        if error.status != FORBIDDEN:
            raise
    return list_readable(cluster, model, [namespace]), False


def list_visible[S: Stored](cluster: Cluster, model: type[S], namespace: str) -> list[S]:
    """Return the objects of `list_all_or_own_namespace`, for a caller to whom it does not matter if some are hidden."""
    listed, _ = list_all_or_own_namespace(cluster, model, namespace)
    return listed


class ModelReader[S: Stored]:
    """A KindReader that returns models. Use one for all turns of a loop over namespaces or Zones."""

    def __init__(self, cluster: Cluster, model: type[S]) -> None:
        """Read nothing yet."""
        self._cluster = cluster
        self._model = model
        self._documents = KindReader(cluster, model.resource.plural, model.resource.api_version)

    def list_namespace(self, namespace: str) -> list[S]:
        """Return the objects of a namespace, or all for "". Raises RequestError."""
        return self._read_models(self._documents.list_namespace(namespace))

    def list_labelled(self, namespace: str, label: str, value: str) -> list[S]:
        """Return the objects of a namespace whose label has this value. Raises RequestError."""
        return self._read_models(self._documents.list_labelled(namespace, label, value))

    def find_readable(self, key: ObjectKey) -> S | None:
        """Return one object, or None if it does not exist or may not be read."""
        try:
            document = self._documents.find(key)
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
            return None
        return None if document is None else read_stored(self._model, document)

    def _read_models(self, documents: Iterable[Document]) -> list[S]:
        return [read_listed(self._cluster, self._model, document) for document in documents]


def list_readable[S: Stored](cluster: Cluster, model: type[S], namespaces: Sequence[str]) -> list[S]:
    """List objects in these namespaces ("" for all). Skip namespaces where that is forbidden."""
    reader = ModelReader(cluster, model)
    found: list[S] = []
    for namespace in namespaces:
        try:
            found += reader.list_namespace(namespace)
        except RequestError as error:
            if error.status != FORBIDDEN:
                raise
    return found


def index_by_key[S: Stored](objects: Iterable[S]) -> dict[ObjectKey, S]:
    """Return objects by their namespace and name."""
    return {stored.key: stored for stored in objects}
