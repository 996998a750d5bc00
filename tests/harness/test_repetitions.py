"""Collection refuses a test that has left `.ci/run` without a reason."""

import pytest

pytest_plugins = ["pytester"]

SEEDS = "@pytest.mark.parametrize('seed', repeated([1, 2], first={}))"
WHOLE = "repeats no test that `.ci/run` runs"


@pytest.mark.parametrize(
    ("head", "mistake"),
    [
        ("", None),
        (SEEDS.format([1]), None),
        (SEEDS.format([]), WHOLE),
        ("@pytest.mark.repetition", WHOLE),
        ("@pytest.mark.sample(0)", WHOLE),
        ("pytestmark = pytest.mark.repetition", WHOLE),
        ("@pytest.mark.nightly('It takes ten minutes.')", None),
        ("@pytest.mark.nightly", "is nightly without a reason"),
    ],
)
def test_a_repetition_needs_a_parameter_in_ci(pytester: pytest.Pytester, head: str, mistake: str | None) -> None:
    pytester.makeini("[pytest]\nmarkers =\n repetition\n nightly\n sample")
    parameter = "seed" if "seed" in head else ""
    source = f"import pytest\nfrom e2e.repetitions import repeated\n{head}\ndef test_it({parameter}): ..."
    file = pytester.makepyfile(source)

    result = pytester.runpytest_inprocess("-p", "e2e.repetitions", "-p", "no:asyncio", "--collect-only", file)

    assert (result.ret == pytest.ExitCode.OK) is (mistake is None)
    assert mistake is None or mistake in result.stdout.str()


@pytest.mark.parametrize(("size", "in_ci"), [(1, ["1"]), (3, ["1", "3", "5"]), (9, ["1", "2", "3", "4", "5", "6"])])
def test_a_sample_is_spread_over_the_parameters_in_ci(pytester: pytest.Pytester, size: int, in_ci: list[str]) -> None:
    pytester.makeini("[pytest]\nmarkers =\n repetition\n sample")
    seeds = "@pytest.mark.parametrize('seed', repeated(range(7), first=range(1, 7)))"
    head = f"import pytest\nfrom e2e.repetitions import repeated\n@pytest.mark.sample({size})\n{seeds}"
    file = pytester.makepyfile(f"{head}\ndef test_it(seed): ...")

    items, _ = pytester.inline_genitems("-p", "e2e.repetitions", "-p", "no:asyncio", file)

    selected = [item for item in items if not item.get_closest_marker("repetition")]
    assert [item.name for item in selected] == [f"test_it[{seed}]" for seed in in_ci]
