"""The source of each program. The control plane and the DNS servers list theirs in their own packages."""

from e2e.toolchain.conda import CondaPackage
from e2e.toolchain.debian import DebianProgram
from e2e.toolchain.lookup import Program

OLDEST_KUBERNETES = "1.31"
"""The oldest minor version that dnsapi promises to run on."""
NEWEST_KUBERNETES = "1.36.3"
NEWEST_HELM = "4.3.2"
"""Tests take the newest versions that conda-forge has, up to these."""
KUBERNETES_VERSIONS = f">={OLDEST_KUBERNETES},<={NEWEST_KUBERNETES}"
TRAEFIK_VERSION = "3.7.1"

HELM = Program("helm", CondaPackage("helm", "kubernetes-helm", f">=4,<={NEWEST_HELM}"), "HELM")
OLDEST_HELM = Program("helm3", CondaPackage("helm", "kubernetes-helm", "==3.17.3"), "HELM3")
KUBECTL = Program("kubectl", CondaPackage("kubectl", "kubernetes-client", KUBERNETES_VERSIONS), "KUBECTL")
TRAEFIK = Program("traefik", CondaPackage("traefik", "traefik", f"=={TRAEFIK_VERSION}"), "TRAEFIK")

JQ = Program("jq", DebianProgram("usr/bin/jq", ("jq",)), "JQ", ("jq",))
PEBBLE = Program("pebble", DebianProgram("usr/bin/pebble", ("pebble",)), "PEBBLE", ("pebble",))
PROMETHEUS = Program("prometheus", DebianProgram("usr/bin/prometheus", ("prometheus",)), "PROMETHEUS", ("prometheus",))
PROMTOOL = Program("promtool", DebianProgram("usr/bin/promtool", ("prometheus",)), "PROMTOOL", ("promtool",))

BY_NAME = {program.name: program for program in (HELM, OLDEST_HELM, KUBECTL, TRAEFIK, JQ, PEBBLE, PROMETHEUS, PROMTOOL)}
