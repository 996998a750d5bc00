"""A file in each provider's own format."""

from typing import Any

from tests.kubectl_dns.imported import state

EXPORT = """\
;; Domain:     example.com.
example.com\t3600\tIN\tSOA\tns1.example.net. dns.example.net. 1 10000 2400 604800 3600
app.example.com.\t1\tIN\tA\t192.0.2.10 ; cf_tags=cf-proxied:true
vpn.example.com.\t1\tIN\tA\t192.0.2.11 ; office cf_tags=team:net,cf-proxied:false
example.com.\t300\tIN\tMX\t10 mail.example.net.
example.com.\t1\tIN\tCNAME\tpages.example.net. ; cf_tags=cf-proxied:true
"""
OCTODNS = """\
app: {type: A, value: 192.0.2.10, ttl: 60, octodns: {cloudflare: {proxied: true}}}
vpn:
  type: A
  value: 192.0.2.11
  octodns: {cloudflare: {auto-ttl: yes, proxied: false, comment: office, tags: ['team:net']}}
'':
  - {type: MX, ttl: 300, value: {preference: 10, exchange: mail.example.net.}}
  - {type: ALIAS, value: pages.example.net., octodns: {cloudflare: {proxied: True}}}
"""
RECORDS: tuple[dict[str, Any], ...] = (
    {"name": "app", "type": "A", "content": "192.0.2.10", "ttl": 1, "proxied": True},
    {"name": "vpn.example.com", "type": "A", "value": "192.0.2.11", "comment": "office", "tags": ["team:net"]},
    {"name": "@", "type": "MX", "content": "mail.example.net", "priority": 10, "ttl": 300, "proxied": False},
    {"name": "example.com", "type": "CNAME", "content": "pages.example.net", "ttl": 1, "proxied": True},
)
FILES = {
    "export": EXPORT,
    "octodns": OCTODNS,
    "terraform 4": state(*({"type": "cloudflare_record", "values": one} for one in RECORDS)),
    "terraform 5": state(*({"type": "cloudflare_dns_record", "values": one} for one in RECORDS)),
}
