import base64
from typing import Any

import pytest

from libdnsapi.api.meta import SECRETS, ObjectKey
from libdnsapi.engine.cluster.secrets import LONGEST_VALUE, CredentialSecret, IdentitySecrets, secret_trim
from libdnsapi.engine.errors import ServiceError
from libdnsapi.runtime.informer import Informer
from libdnsapi.testing.kubernetes import FakeKubernetes
from tests.libdnsapi.engine.example import example


def secret(**values: str) -> dict[str, Any]:
    data = {name: base64.b64encode(value.encode()).decode() for name, value in values.items()}
    return {
        "metadata": {"namespace": "platform", "name": "token", "annotations": {"last-applied": "everything"}},
        "data": data,
        "type": "Opaque",
    }


@pytest.mark.parametrize(("keys", "kept"), [(["key"], {"key"}), ([], {"key", "other"})])
def test_of_a_secret_only_what_may_be_a_credential_is_kept(keys: list[str], kept: set[str]) -> None:
    body = secret(key="a", other="b", chart="c" * LONGEST_VALUE)
    secret_trim(keys)(body)
    assert set(body) == {"metadata", "data"}
    assert set(body["data"]) == kept
    assert "annotations" not in body["metadata"]


def test_the_last_good_values_do_for_the_cleanup_of_the_same_identity_alone() -> None:
    kubernetes = FakeKubernetes()
    informer = Informer(kubernetes, SECRETS, CredentialSecret)
    secrets = IdentitySecrets({"platform": informer}, "Example DNS")
    informer.store.observe(kubernetes.seed(SECRETS, secret(key=" hunter2\n")))
    identity = example(spec={"secret": "token"})
    assert secrets.read(identity, ["key"], ["spare"]) == {"key": "hunter2", "spare": ""}

    informer.store.forget(ObjectKey("platform", "token"))
    with pytest.raises(ServiceError, match="does not exist"):
        secrets.read(identity, ["key"])
    assert secrets.read(identity, ["key"], cleanup=True)["key"] == "hunter2"
    secrets.release(identity.key)
    with pytest.raises(ServiceError, match="cleanup at Example DNS is still owed"):
        secrets.read(identity, ["key"], cleanup=True)


KEY_FILE = '{\r\n\t"project": "bücher"\r\n}'


def file_in_secret(content: bytes) -> str:
    kubernetes = FakeKubernetes()
    informer = Informer(kubernetes, SECRETS, CredentialSecret)
    informer.store.observe(kubernetes.seed(SECRETS, secret() | {"data": {"key": base64.b64encode(content).decode()}}))
    return IdentitySecrets({"platform": informer}, "Example DNS").read_file(example(spec={"secret": "token"}), "key")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_file_is_read_as_people_save_it(encoding: str) -> None:
    assert file_in_secret(f"{KEY_FILE}\n".encode(encoding)) == KEY_FILE


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16-le", "utf-16-be"])
def test_a_byte_order_mark_is_no_part_of_a_file(encoding: str) -> None:
    assert file_in_secret('\ufeff{"owner": "Jürgen"}\r\n'.encode(encoding)) == '{"owner": "Jürgen"}'


@pytest.mark.parametrize(
    ("content", "message"),
    [(b"\x30\x82\x09", "key of the Secret token is no text file"), (b"a\0b", "no text file"), (b"\n", "has no key")],
)
def test_what_is_no_text_file_is_named(content: bytes, message: str) -> None:
    with pytest.raises(ServiceError, match=message):
        file_in_secret(content)
