"""What the suite needs of an installed chart, and of the machine that runs it there."""

from e2e.kube import Document
from e2e.stack.layout import DUMMY_CREDENTIALS
from e2e.stack.stack import endpoints
from e2e.stack.values import FOR_TESTS, LOCAL_ROUTE53, SECRET_NAMESPACES, merged
from e2e.suite import manifests
from e2e.suite.sources import GRACE_SECONDS

PYTEST = ("-m", "pytest", "-q", "-p", "e2e.suite.deployed")
"""Python's arguments that run tests against the chart's pods."""
NAMESPACES = (manifests.PLATFORM, *SECRET_NAMESPACES)
"""They must exist before the chart, which puts Roles into them."""


def values(emulator: str) -> Document:
    """Return the chart's values; pods reach the Route 53 emulator at the URL `emulator`."""
    variables = DUMMY_CREDENTIALS | dict(endpoints(emulator))
    route53 = {
        "env": [{"name": name, "value": value} for name, value in variables.items()],
        "settings": LOCAL_ROUTE53,
    }
    sources = {"settings": {"gatewayAddressGrace": f"{GRACE_SECONDS}s", "pipelineNamespace": manifests.PLATFORM}}
    return merged(FOR_TESTS, {"route53": route53, "sources": sources})
