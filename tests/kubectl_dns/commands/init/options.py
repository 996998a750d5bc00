"""The options of `init` for each provider, and the manifests that it prints."""

import re
import shlex
from typing import Any

import yaml

from tests.kubectl_dns.calls import Ended, called

GUID = "11111111-1111-1111-1111-111111111111"
GROUP = f"--provider azure --azure-subscription-id {GUID} --azure-resource-group dns"
AZURE_ZONE = f"/subscriptions/{GUID}/resourceGroups/dns/providers/Microsoft.Network/dnszones/example.com"
AWS, CLOUDFLARE, SERVER, GOOGLE, AZURE, BRIDGE = ALL = (
    "--provider route53 --aws-account-id 012345678989",
    "--provider cloudflare",
    "--provider rfc2136 --public --rfc2136-host ns1.example.com --rfc2136-tsig-keyname dnsapi",
    "--provider google --google-project acme-dns",
    f"{GROUP} --azure-tenant-id {GUID} --azure-client-id {GUID}",
    "--provider bridge --webhook-instance home --witness _dnsapi/TXT",
)


def init(options: str, domain: str = "example.com", *, status: int = 0) -> Ended:
    """Run the command, which must end with this exit status."""
    return called("init", domain, *shlex.split(options)).expect(status)


def printed(options: str, domain: str = "example.com") -> dict[str, Any]:
    """Return the manifests by kind. Each kind of identity is called Identity."""
    done = init(options, domain)
    return {re.sub(".*Identity", "Identity", one["kind"]): one for one in yaml.safe_load_all(done.out)}
