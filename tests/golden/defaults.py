"""A cluster that relies on the defaults of 0.8.0, before and after its owner takes the upgrade steps.

- `route53` has no protection, and two teams use it. They share a name, have adopted a stranger's record without
  permission, and have an AAAA beside a stranger's A.
- The pipeline `plain` has no level. It publishes there, at Cloudflare, and in a private child Zone, whose name it also
  publishes in the public parent. It ignores `cloudflare-proxied: 1`, and refuses a name with an underscore.
- The pipeline `external-dns` is what `migrate` prints, after the switch. It has taken over a host and the wildcard of
  its certificate.
- `route53-rebuildable` is what `init --rebuildable` prints, and its zone has receipts.

Only 0.8.0 can bring this about. `git show c18899d0:tests/golden/defaults.py` has the steps that recorded it.
"""

CLUSTER_NAME = "prod"
RECEIPTS = "_dnsapi-active-_"
"""The names of the pages of receipts begin like this."""
