"""`python -m tools.address [--check]`: the project's address, where it has to stand.

`libdnsapi/project.py` has the address, and `tools/passages.toml` has each text that depends on it.
"""

import sys
from pathlib import Path

from libdnsapi import __version__
from libdnsapi.project import ADDRESS, find_fault, find_registry, find_release_files, find_site, find_source
from tools.generated import ROOT, run
from tools.passages import IN_ANY_PAGE, IN_COMMANDS, IN_ONE_FILE, rewrite

_OWN_BUILD = "docs/how-to/images.md"
"""The commands of this page are about the files that its reader builds."""
_INSTALL_COMMANDS = r"""helm install dnsapi-crds dnsapi-crds-0.0.0.tgz -n dns-system --create-namespace --wait
helm install dnsapi dnsapi-0.0.0.tgz -n dns-system --values values-small.yaml --wait \
  --set route53.aws.roleARN=arn:aws:iam::123456789012:role/dnsapi
kubectl dns init example.com --provider route53 --aws-account-id 123456789012 \
  --zone-id Z0123456789ABCDEFGHIJ --owner team-a=app,www | kubectl apply -f -
"""


def write_install_commands(registry: str, files_url: str, version: str) -> str:
    """Return the README's block of commands for a published release, without its fences.

    The release's files lie below `files_url`. A line that ends in a backslash is continued.
    """
    values = {"registry": registry, "files": files_url.rstrip("/"), "version": version}
    return rewrite(_INSTALL_COMMANDS, IN_COMMANDS, values)


def files(address: str = ADDRESS, root: Path = ROOT) -> dict[Path, str]:
    """Return each file that may depend on the address, in the form for this one. Raises ValueError."""
    if fault := find_fault(address):
        raise ValueError(fault)
    values = {
        "address": address,
        "files": find_release_files(__version__, address),
        "registry": find_registry(address),
        "site": find_site(address),
        "source": find_source("", address).rstrip("/"),
        "version": __version__,
    }

    texts: dict[Path, str] = {}
    for page in (root / "README.md", *sorted((root / "docs").rglob("*.md"))):
        texts[page] = rewrite(page.read_text(), IN_ANY_PAGE, values)
        if page != root / _OWN_BUILD:
            texts[page] = rewrite(texts[page], IN_COMMANDS, values)

    for name, passages in IN_ONE_FILE.items():
        text = texts.get(root / name) or (root / name).read_text()
        for passage in passages:
            # Without this check, an edited passage would stay in one form, and become untrue unnoticed.
            if not passage.find().search(text):
                raise ValueError(
                    f"{name} no longer has the passage {passage.unpublished!r}, or its published form. "
                    "Make the same edit in tools/passages.toml."
                )
        texts[root / name] = rewrite(text, passages, values)
    return texts


if __name__ == "__main__":
    try:
        wanted = files()
    except ValueError as error:
        sys.stderr.write(f"{error}\n")
        sys.exit(1)
    sys.exit(run("tools.address", wanted))
