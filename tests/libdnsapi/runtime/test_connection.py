"""Kubeconfig files and pods' service accounts become an endpoint and credentials, without the generated models."""

import ssl
import subprocess
import sys
from pathlib import Path

import pytest
import trustme
import yaml

from libdnsapi.runtime.connection import ConnectionSettingsError, connect
from libdnsapi.runtime.launch import launch
from libdnsapi.runtime.settings import RuntimeSettings
from tests.libdnsapi.runtime.connections import kubeconfig
from tests.proxies import only


async def test_a_token_becomes_a_header(tmp_path: Path) -> None:
    connection = await connect(kubeconfig(tmp_path, {"token": "abc"}, **{"tls-server-name": "kubernetes"}))
    assert await connection.authorization() == "Bearer abc"
    assert connection.endpoint.url == "https://127.0.0.1:6443"
    assert connection.endpoint.server_name == "kubernetes"
    assert connection.endpoint.tls is not None
    assert connection.endpoint.tls.verify_mode is ssl.CERT_REQUIRED


async def test_a_client_certificate_needs_no_header(tmp_path: Path) -> None:
    authority = trustme.CA()
    issued = authority.issue_cert("client")
    for name, blob in (
        ("cert", issued.cert_chain_pems[0]),
        ("key", issued.private_key_pem),
        ("ca", authority.cert_pem),
    ):
        blob.write_to_path(tmp_path / name)
    user: dict[str, object] = {"client-certificate": str(tmp_path / "cert"), "client-key": str(tmp_path / "key")}
    connection = await connect(kubeconfig(tmp_path, user, **{"certificate-authority": str(tmp_path / "ca")}))
    assert await connection.authorization() == ""
    assert connection.endpoint.tls is not None
    assert len(connection.endpoint.tls.get_ca_certs()) == 1


async def test_a_changed_token_file_is_read_when_the_old_token_is_refused(tmp_path: Path) -> None:
    token = tmp_path / "token"
    token.write_text("first")
    connection = await connect(kubeconfig(tmp_path, {"tokenFile": str(token)}))
    assert await connection.authorization() == "Bearer first"
    token.write_text("second")
    await connection.renew()
    assert await connection.authorization() == "Bearer second"


async def test_an_exec_plugin_gives_the_token(tmp_path: Path) -> None:
    plugin = tmp_path / "plugin"
    plugin.write_text(
        "#!/bin/sh\n"
        'echo \'{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{"token":"made"}}\'\n'
    )
    plugin.chmod(0o755)
    command = {"apiVersion": "client.authentication.k8s.io/v1", "command": str(plugin), "interactiveMode": "Never"}
    connection = await connect(kubeconfig(tmp_path, {"exec": command}))
    assert await connection.authorization() == "Bearer made"


def part(path: Path, name: str, **content: object) -> Path:
    """Write a kubeconfig that says only some of what is needed."""
    path.mkdir(exist_ok=True)
    (path / name).write_text(yaml.safe_dump(content) if content else "")
    return path / name


def context(name: str) -> dict[str, object]:
    return {"name": name, "context": {"cluster": name, "user": "somebody"}}


def cluster(name: str, **settings: str) -> dict[str, object]:
    return {"name": name, "cluster": {"server": f"https://{name}.invalid", **settings}}


async def test_several_files_count_as_for_kubectl(tmp_path: Path) -> None:
    """The first file that says something decides, and paths are relative to their own file."""
    (tmp_path / "b").mkdir()
    trustme.CA().cert_pem.write_to_path(tmp_path / "b" / "ca.pem")
    files = [
        tmp_path / "absent",
        part(tmp_path, "empty"),
        part(tmp_path / "a", "one", contexts=[context("first"), context("second")], **{"current-context": ""}),
        part(
            tmp_path / "b",
            "two",
            clusters=[cluster("first", **{"certificate-authority": "ca.pem"})],
            **{"current-context": "first"},
        ),
        part(
            tmp_path / "c",
            "three",
            clusters=[cluster("second"), cluster("first", server="https://late.invalid")],
            users=[{"name": "somebody", "user": {"token": "abc"}}],
            **{"current-context": "second"},
        ),
    ]
    listed = ":".join(["", *map(str, files)])

    connection = await connect(listed)

    assert connection.endpoint.url == "https://first.invalid"
    assert connection.endpoint.tls is not None
    assert len(connection.endpoint.tls.get_ca_certs()) == 1
    assert await connection.authorization() == "Bearer abc"
    assert (await connect(listed, "second")).endpoint.url == "https://second.invalid"


@pytest.mark.parametrize(
    ("content", "told"), [("", "it is empty"), ("a: {b", "is not YAML"), ("- a", "is not a kubeconfig")]
)
async def test_a_file_that_is_no_kubeconfig_is_named(tmp_path: Path, content: str, told: str) -> None:
    (tmp_path / "config").write_text(content)
    with pytest.raises(ConnectionSettingsError, match=f"{tmp_path}/config cannot be used: .*{told}"):
        await connect(str(tmp_path / "config"))


async def test_an_unusable_kubeconfig_is_named_and_not_quoted(tmp_path: Path) -> None:
    with pytest.raises(ConnectionSettingsError, match="does not exist"):
        await connect(str(tmp_path / "absent"))
    broken = tmp_path / "broken"
    broken.write_text("users: [{token: hunter2")
    with pytest.raises(ConnectionSettingsError, match="cannot be used") as raised:
        await connect(str(broken))
    assert "hunter2" not in str(raised.value)


async def test_outside_of_clusters_the_options_are_named(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    with pytest.raises(ConnectionSettingsError, match="--kubeconfig"):
        await connect("")


@pytest.mark.parametrize(
    ("environment", "proxy"),
    [
        ({"https_proxy": "http://proxy.invalid:3128"}, "http://proxy.invalid:3128"),
        ({"https_proxy": "http://proxy.invalid:3128", "no_proxy": "192.0.2.1"}, None),
        ({"HTTPS_PROXY": "http://proxy.invalid:3128", "NO_PROXY": ".svc,.cluster.local,192.0.2.0/24"}, None),
        ({}, None),
    ],
)
async def test_proxies_are_resolved_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, environment: dict[str, str], proxy: str | None
) -> None:
    only(monkeypatch, **environment)
    connection = await connect(kubeconfig(tmp_path, {"token": "abc"}, server="https://192.0.2.1"))  # no request is made
    assert connection.endpoint.proxy == proxy


@pytest.mark.slow
def test_the_generated_models_stay_out() -> None:
    program = (
        "import sys, libdnsapi.runtime.kubeconfig as library; library.load(); library.load();"
        "assert not [name for name in sys.modules if 'kubernetes_asyncio.client.models' in name];"
        "import kubernetes_asyncio; kubernetes_asyncio.client.V1Pod"
    )
    subprocess.run([sys.executable, "-c", program], check=True, timeout=300)  # noqa: S603 — our own program


def test_a_process_that_cannot_start_says_why(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("libdnsapi.runtime.launch.ease_collection", lambda: None)
    monkeypatch.setattr("libdnsapi.runtime.launch.configure", lambda *_: None)
    settings = RuntimeSettings.model_validate({"kubeconfig": str(tmp_path / "absent")})
    assert launch("core", settings, lambda _: None) == 1
    assert "does not exist" in capsys.readouterr().out


async def test_a_context_that_is_not_there_is_named(tmp_path: Path) -> None:
    with pytest.raises(ConnectionSettingsError, match=r"object with name other in .*/contexts list"):
        await connect(kubeconfig(tmp_path, {"token": "abc"}), "other")


@pytest.mark.parametrize(
    ("user", "cluster", "told"),
    [
        ({"token": "abc"}, {"certificate-authority": "missing.pem"}, "there is no file"),
        ({"token": "abc"}, {"certificate-authority": "kubeconfig"}, "the certificate authority of kubeconfig"),
        (
            {"client-certificate": "kubeconfig", "client-key": "kubeconfig"},
            {},
            "the client certificate with its key of kubeconfig",
        ),
    ],
)
async def test_a_certificate_that_cannot_be_read_is_named(
    tmp_path: Path, user: dict[str, object], cluster: dict[str, object], told: str
) -> None:
    with pytest.raises(ConnectionSettingsError, match="cannot be used") as raised:
        await connect(kubeconfig(tmp_path, user, **cluster))
    assert told.replace(" kubeconfig", f" kubeconfig {tmp_path}/kubeconfig") in str(raised.value)
