"""The probes of `make live` for DNS servers."""

from pathlib import Path

from tests.harness.probes import check_probes


async def test_bind_answers_the_probes_as_expected(tmp_path: Path) -> None:
    await check_probes("rfc2136", tmp_path)
