"""Certificates and kubeconfigs of the cluster's programs, signed by an authority of its own."""

from e2e.cluster.layout import ADDRESS, KUBERNETES, NODE, PORT, Layout
from e2e.controlplane.authority import LOCAL_HOSTS, Authority, write_signing_key
from e2e.controlplane.commands import PROXY_CLIENT
from e2e.controlplane.kubeconfig import write_certificate_kubeconfig

SERVER = f"https://{ADDRESS}:{PORT}"
_USERS: dict[str, tuple[str, str | None]] = {
    "admin": ("admin", "system:masters"),
    "kube-controller-manager": ("system:kube-controller-manager", None),
    "kube-scheduler": ("system:kube-scheduler", None),
    "kube-proxy": ("system:kube-proxy", None),
    "cert-manager": ("system:serviceaccount:cert-manager:cert-manager", None),
    "kubelet": (f"system:node:{NODE}", "system:nodes"),
}
"""Common name and group of each client, by the name of its kubeconfig."""


def write(layout: Layout) -> None:
    """Write everything anew."""
    authority = Authority(layout.pki, "dnsapi cluster")
    write_signing_key(layout.pki)
    names = ("kubernetes", "kubernetes.default", "kubernetes.default.svc")
    authority.issue("server", "kube-apiserver", hosts=(*LOCAL_HOSTS, ADDRESS, KUBERNETES, *names))
    authority.issue("forwarder", "forwarder", hosts=(ADDRESS,))
    authority.issue("etcd", "etcd", hosts=LOCAL_HOSTS)
    Authority(layout.pki / "front-proxy", "dnsapi cluster front proxy").issue("client", PROXY_CLIENT)
    for name, (common_name, group) in _USERS.items():
        pair = authority.issue(name, common_name, group=group)
        path = layout.kubeconfig(name)
        path.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
        write_certificate_kubeconfig(path, SERVER, authority.pair.certificate, pair)
