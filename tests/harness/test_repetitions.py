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
        ("pytestmark = pytest.mark.repetition", WHOLE),
        ("@pytest.mark.nightly('It takes ten minutes.')", None),
        ("@pytest.mark.nightly", "is nightly without a reason"),
    ],
)
def test_a_repetition_needs_a_parameter_in_ci(pytester: pytest.Pytester, head: str, mistake: str | None) -> None:
    pytester.makeini("[pytest]\nmarkers =\n repetition\n nightly")
    parameter = "seed" if "seed" in head else ""
    source = f"import pytest\nfrom e2e.repetitions import repeated\n{head}\ndef test_it({parameter}): ..."
    file = pytester.makepyfile(source)

    result = pytester.runpytest_inprocess("-p", "e2e.repetitions", "-p", "no:asyncio", "--collect-only", file)

    assert (result.ret == pytest.ExitCode.OK) is (mistake is None)
    assert mistake is None or mistake in result.stdout.str()
