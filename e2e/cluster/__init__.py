"""A real cluster of one node without Docker, for the charts and images: pods, probes, Services, rolling updates.

Every built-in provider runs in it, and `firewall` enforces the chart's NetworkPolicies.

Everything runs under one directory, and in namespaces that keep the machine as it is (`isolation`). It takes root, and
on Debian the packages of `PACKAGES`; Kubernetes and CoreDNS come from conda-forge.

`python -m e2e.cluster up`, then `images`, `install` and `suite`; `down` ends only what was started. Keep nothing in it.
"""

PACKAGES = ("containerd", "runc", "containernetworking-plugins", "podman", "debootstrap", "nftables", "iproute2")
