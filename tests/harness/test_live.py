"""`make live` against emulators: where it may write, that it cleans up, and what its report hides."""

import asyncio
import re
import signal
import subprocess
import sys
from collections.abc import AsyncIterator, Sequence
from dataclasses import replace
from importlib import import_module
from pathlib import Path

import pytest
import yaml

from cloudflare_controller.dialect import DIALECT
from e2e.emulators.cloudflare.app import serving
from e2e.emulators.cloudflare.world import World
from e2e.live.__main__ import PROVIDERS, _live, _options
from e2e.live.checks import Check, Outcome, scenarios
from e2e.live.fence import Fence, OutsideError, new_label
from e2e.live.probes import ProbeZone
from e2e.live.report import hidden, private_texts
from e2e.live.run import Run
from e2e.live.target import Connection, SetupError, connected, named
from e2e.repetitions import repeated
from libdnsapi.engine.adapter import NameChange, Network, NetworkAction, RecordKey, RecordSet
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.testing import conformance
from tests.harness.probes import PACKAGE, check_probes

LABEL, ACCOUNT, TOKEN = "dnsapi-live-0123456789ab", "c" * 32, "hunter2-hunter2"
IDENTITY = {"kind": "CloudflareIdentity", "spec": {"accessToken": {"secretRef": {"name": "mine", "key": "token"}}}}
SECRET = {"kind": "Secret", "metadata": {"name": "mine"}, "stringData": {"token": TOKEN}}
CLOUDS = ("azure", "cloudflare", "google", "route53")
THEIRS = ["www.shop.test", f"www.{new_label()}.shop.test"]


@pytest.fixture
async def world(monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[World]:
    """Play a user's account: its zone has records, one of them of another run."""
    world = World(requests=10**9)
    world.add_token(TOKEN, ACCOUNT)
    zone = world.add_zone("shop.test", ACCOUNT, "pro")
    for name in THEIRS:
        world.put(zone, name=name, type="A", content="192.0.2.9")
    async with serving(world) as url:
        for name, value in {"API_URL": url, "REQUESTS_PER_SECOND": "100", "REQUEST_BURST": "1000"}.items():
            monkeypatch.setenv(f"DNSAPI_CLOUDFLARE_{name}", value)
        yield world


@pytest.fixture
def file(tmp_path: Path) -> Path:
    (tmp_path / "identity.yaml").write_text(yaml.safe_dump_all([SECRET, IDENTITY]), encoding="utf-16")
    return tmp_path / "identity.yaml"


@pytest.fixture
async def connection(world: World, file: Path) -> AsyncIterator[Connection]:
    async with connected(PACKAGE["cloudflare"], named(PACKAGE["cloudflare"], "Shop.test.", file, "")) as found:
        yield found


@pytest.fixture
def fence(connection: Connection) -> Fence:
    return Fence(connection.service, connection.zone, LABEL)


def names(world: World) -> list[str]:
    return [record["name"] for zone in world.zones.values() for record in zone.records.values()]


def address(name: str) -> tuple[RecordSet]:
    return (RecordSet(RecordKey(name, "A"), 300, ("192.0.2.1",)),)


async def test_nothing_is_written_outside_the_label(world: World, fence: Fence) -> None:
    inside, calls = f"www.{fence.domain}", world.calls.total()
    outside = (*THEIRS, "shop.test", f"x{fence.domain}", f"{inside}.shop.test", f"www/../{inside}", f"{inside}\n")
    for name in outside:
        for change in (
            NameChange(name, (), address(name)),
            NameChange(name, (), address(inside)),
            NameChange(inside, (), address(name)),
            NameChange(inside, address(name), ()),
        ):
            with pytest.raises(OutsideError):
                await fence.submit(fence.real.id, [NameChange(inside, (), address(inside)), change])
    with pytest.raises(OutsideError):
        await fence.submit("another zone", [NameChange(inside, (), address(inside))])
    with pytest.raises(OutsideError):
        replace(fence, label="www")
    for call in (
        fence.create_zone(fence.domain, "token"),
        fence.create_private_zone(fence.domain, "token", Network("vpc")),
        fence.delete_zone(fence.real.id),
        fence.change_tags(fence.real.id, {"a": "b"}, ()),
        fence.change_network(fence.real.id, NetworkAction.DISASSOCIATE, Network("vpc")),
    ):
        with pytest.raises(ServiceError):
            await call
    assert world.calls.total() == calls
    assert (await fence.page(fence.real.id)).record_sets == ()


@pytest.mark.parametrize("ending", ["failure", signal.SIGINT, signal.SIGTERM])
async def test_it_cleans_up_after_a_failure_and_after_a_signal_during_a_write(
    world: World, fence: Fence, ending: object
) -> None:
    async def work(own: Fence) -> str:
        zone = ProbeZone(own, DIALECT, None)
        await zone.create(zone.record_set("one", "A", "192.0.2.1"))
        if ending == "failure":
            raise ValueError(TOKEN)
        asyncio.get_running_loop().call_soon(signal.raise_signal, ending)
        await zone.create(zone.record_set("two", "A", "192.0.2.1"))
        return await asyncio.Future()

    run = Run(fence, DIALECT)
    await run.perform([Check("a check", work)])

    assert (names(world), run.is_clean, run.is_interrupted) == (THEIRS, True, ending != "failure")
    assert [result.outcome for result in run.results] == [Outcome.FAILED] * (ending == "failure")
    assert TOKEN not in str(run.results)


async def test_records_that_cannot_be_deleted_end_the_run_and_go_with_a_later_one(
    world: World, fence: Fence, file: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def deny(_zone: str, _batch: Sequence[NameChange]) -> str:
        raise ServiceError(Failure.ACCESS_DENIED, "denied")

    async def work(own: Fence) -> str:
        await own.submit(own.real.id, [NameChange(own.domain, (), address(own.domain))])
        monkeypatch.setattr(fence.inner, "submit", deny)
        return ""

    run = Run(fence, DIALECT, pauses=(0, 0))
    await run.perform([Check("one", work), Check("two", work)])
    assert (len(run.results), run.is_clean, len(names(world))) == (1, False, 3)

    assert await _live(_options(["cloudflare", "--zone=shop.test", f"--identity={file}", f"--clean={LABEL}"])) == 0
    assert names(world) == THEIRS


async def test_scenarios_run_in_a_named_zone_and_leave_it_as_it_was(
    world: World, file: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    status = await _live(_options(["cloudflare", "--zone=shop.test", f"--identity={file}", "--only=a zone is"]))
    out, err = capsys.readouterr()
    assert (status, names(world), len(world.zones)) == (0, THEIRS, 1), out
    status = await _live(_options(["cloudflare", "--zone=shop.test", f"--identity={file}", "--only=of old data"]))
    out, err = capsys.readouterr()

    assert (status, names(world)) == (0, THEIRS), out
    assert "4 of 4 checks ran: 4 passed" in out
    assert "[4/4] scenario: the guard refuses a change of old data (" in err


async def test_a_report_hides_credentials_ids_and_the_zone(connection: Connection, file: Path) -> None:
    private = private_texts(named(PACKAGE["cloudflare"], "shop.test", file, ""), connection)
    text = f"token {TOKEN} of {ACCOUNT}, 123456789012, me@x.test in {connection.zone.id}:\n www.SHOP.test 192.0.2.1"
    assert hidden(text, private) == "token *** of ***, ***, *** in ***: www.*** 192.0.2.1"


@pytest.mark.parametrize(
    ("provider", "text", "message"),
    [
        ("cloudflare", yaml.safe_dump(IDENTITY), "one CloudflareIdentity and one Secret; it has 1 and 0"),
        ("cloudflare", f"token: [{TOKEN}\na: b", "not valid YAML at line 2"),
        ("cloudflare", yaml.safe_dump_all([SECRET, {**IDENTITY, "spec": {}}]), "spec.accessToken: Field required"),
        (
            "route53",
            yaml.safe_dump(SECRET)
            + "---\nkind: Route53Identity\n"
            + "spec: {accountID: '123456789012', region: us-east-1, credentials: {runtime: {}}}",
            "the credentials of this machine are never used",
        ),
    ],
    ids=["no Secret", "broken", "no token", "runtime"],
)
async def test_only_credentials_from_the_file_are_used(provider: str, text: str, message: str, file: Path) -> None:
    await asyncio.to_thread(file.write_text, text)
    with pytest.raises(SetupError, match=message) as raised:
        await connected(PACKAGE[provider], named(PACKAGE[provider], "shop.test", file, "")).__aenter__()
    assert TOKEN not in str(raised.value)


@pytest.mark.parametrize(
    "options", [["--zone=shop.test"], ["--identity=file"], ["--zone=a", "--identity=b", "--clean=www"]]
)
def test_a_real_zone_is_named_completely(options: list[str]) -> None:
    with pytest.raises(SystemExit, match="2"):
        _options(["cloudflare", *options])


@pytest.mark.slow
@pytest.mark.parametrize("provider", [name for name in PROVIDERS if name != "rfc2136"])
async def test_each_emulator_answers_its_probes_as_expected(provider: str, tmp_path: Path) -> None:
    await check_probes(provider, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("provider", repeated(CLOUDS, first=["cloudflare"]))
async def test_the_scenarios_of_a_whole_zone_pass_inside_the_fence(provider: str, tmp_path: Path) -> None:
    """The fence's name is no real zone, so these are the scenarios that a new ability of zones breaks."""
    own = import_module(f"e2e.live.providers.{provider}")
    package = PACKAGE[provider]
    words = [name.removeprefix("test_").replace("_", " ") for name in dir(conformance.TestZones) if "test_" in name]
    checks = [check for check in scenarios(package) if any(text in check.title for text in words)]

    async with own.emulated(tmp_path) as target, connected(package, target) as found:
        run = Run(Fence(found.service, found.zone, new_label()), package.controller.dialect)
        await run.perform(checks)

    assert [result for result in run.results if result.outcome is not Outcome.PASSED] == []
    assert len(run.results) >= len(words) > 0


@pytest.mark.nightly("It plays the whole conformance suite over HTTP.")
def test_the_whole_program_passes_at_an_emulator() -> None:
    command = [sys.executable, "-m", "e2e.live", "cloudflare"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)  # noqa: S603 — our own program

    assert done.returncode == 0, done.stdout or done.stderr
    assert re.search(r"(\d+) of \1 checks ran: \1 passed", done.stdout)
    assert done.stderr.endswith("No record is left.\n")
