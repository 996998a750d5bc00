"""What the three services share: wire models, DNS semantics, the Provider contract and the Kubernetes runtime.

It is not a framework: it knows no controller, no provider and no webhook rule.
"""

from libdnsapi.moved import MOVED, install

__version__ = "0.3.0"
"""The version of the package, from which the build takes it."""

install(MOVED)
