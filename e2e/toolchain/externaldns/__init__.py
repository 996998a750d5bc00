"""Files of ExternalDNS, from its Go module in two pinned releases.

The older one has a CustomResourceDefinition of DNSEndpoint that still admits the invalid entries which tests need.
"""

from pathlib import Path

from e2e.kube import Document, load_documents
from e2e.toolchain.gomodule import module_folder

MODULE = "sigs.k8s.io/external-dns"


def definitions() -> list[Document]:
    """Return the definition of DNSEndpoint. Raises ModuleMissingError."""
    folder = module_folder(Path(__file__).parent, MODULE) / "config" / "crd" / "standard"
    return load_documents((folder / "dnsendpoints.externaldns.k8s.io.yaml").read_text())


def find_source(wanted: str = "") -> Path:
    """Return the folder with the source of the newer pinned release. Raises ModuleMissingError.

    `wanted` names another source: a version such as `latest`, or the absolute path of a checkout.
    """
    if Path(wanted).is_absolute():
        return Path(wanted)
    return module_folder(Path(__file__).parent / "newest", f"{MODULE}@{wanted}" if wanted else MODULE)
