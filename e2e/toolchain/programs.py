"""The source of each program. The control plane and the DNS servers list theirs in their own packages."""

from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.debian import DebianProgram
from e2e.toolchain.lookup import Program

OLDEST_KUBERNETES = "1.31"
"""The oldest minor version that dnsapi promises to run on."""
NEWEST_KUBERNETES = "1.36.3"
NEWEST_HELM = "4.3.2"
"""Tests take the newest versions that conda-forge has, up to these. A platform without one gets a newer version."""
TRAEFIK_VERSION = "3.7.1"


def choose_kubernetes_package(program: str, package: str) -> CondaPackage:
    """Return the source of a program of Kubernetes, in any version that dnsapi supports."""
    return CondaPackage(program, package, f">={OLDEST_KUBERNETES}", preferred=f"<={NEWEST_KUBERNETES}")


HELM = Program("helm", CondaPackage("helm", "kubernetes-helm", ">=4,<5", preferred=f"<={NEWEST_HELM}"), "HELM")
OLDEST_HELM = Program("helm3", CondaPackage("helm", "kubernetes-helm", "3.17.*", preferred="==3.17.3"), "HELM3")
KUBECTL = Program("kubectl", choose_kubernetes_package("kubectl", "kubernetes-client"), "KUBECTL")
TRAEFIK = Program(
    "traefik", CondaPackage("traefik", "traefik", ">=3.7,<4", preferred=f"=={TRAEFIK_VERSION}"), "TRAEFIK"
)

JQ = Program("jq", DebianProgram("usr/bin/jq", ("jq",)), "JQ", ("jq",))
PEBBLE = Program("pebble", DebianProgram("usr/bin/pebble", ("pebble",)), "PEBBLE", ("pebble",))
PROMETHEUS = Program("prometheus", DebianProgram("usr/bin/prometheus", ("prometheus",)), "PROMETHEUS", ("prometheus",))
PROMTOOL = Program("promtool", DebianProgram("usr/bin/promtool", ("prometheus",)), "PROMTOOL", ("promtool",))

BY_NAME = {program.name: program for program in (HELM, OLDEST_HELM, KUBECTL, TRAEFIK, JQ, PEBBLE, PROMETHEUS, PROMTOOL)}
