"""dnsapi with Helm, Flux and Argo CD: `make gitops` and `make interop-gitops`."""
