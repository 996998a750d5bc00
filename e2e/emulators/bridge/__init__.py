"""A small webhook provider of ExternalDNS, with a switch for each way in which real ones misbehave.

Each rule names its source, or says "assumed":

- server: `provider/webhook/api/httpapi.go` of ExternalDNS.
- inmemory, pdns, rfc2136: these providers of ExternalDNS. `make interop` runs the first and the last.
- adguard: muhlba91/external-dns-provider-adguard.
- designate: inovex/external-dns-openstack-webhook.
- hetzner: hetzner/external-dns-hetzner-webhook.
- unifi: kashalls/external-dns-unifi-webhook.
"""
