"""An export followed by an import keeps every name and text."""

import string

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.kubectl_dns.commands.import_.files import made, specs
from tests.kubectl_dns.exported import DOMAIN, content, exported, stored

TEXT = st.text([chr(code) for code in range(32, 127)], min_size=1, max_size=600)
LABEL = st.text(string.ascii_lowercase + string.digits, min_size=1, max_size=20)
NAME = st.builds(
    lambda first, rest: ".".join([first, *rest]), st.one_of(LABEL, st.just("*")), st.lists(LABEL, max_size=3)
)


@pytest.mark.slow
@pytest.mark.parametrize("form", ["bind", "octodns"])
@given(name=NAME, values=st.lists(TEXT, min_size=1, max_size=4, unique=True), ttl=st.integers(1, 2**31 - 1))
def test_texts_come_back(form: str, name: str, values: list[str], ttl: int) -> None:
    written = exported("route53", [stored("route53", content(name, "TXT", values, ttl))], form).out

    assert specs(made(written, f"{DOMAIN}.yaml")) == {(name, "TXT"): {"ttl": ttl, "txt": {"values": values}}}
