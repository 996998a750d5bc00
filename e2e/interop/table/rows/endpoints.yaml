# DNSEndpoints, with the default types.
crd: {DNSEndpoint: {records: $ A 192.0.2.2 | 192.0.2.1}, both: $ A 192.0.2.1 192.0.2.2}
crd-ipv6: {DNSEndpoint: {records: $ AAAA 2001:db8::1}, both: $ AAAA 2001:db8::1}
crd-cname: {DNSEndpoint: {records: $ CNAME lb.example.net}, both: $ CNAME lb.example.net}
crd-dots: {DNSEndpoint: {records: $. CNAME lb.example.net.}, both: $ CNAME lb.example.net}
crd-wildcard: {DNSEndpoint: {records: "*.$ A 192.0.2.1"}, both: "*.$ A 192.0.2.1"}
crd-entries: {DNSEndpoint: {records: $ A 192.0.2.1; $ A 192.0.2.2}, both: $ A 192.0.2.1 192.0.2.2}
crd-ttl: {DNSEndpoint: {entry: {recordTTL: 60}}, both: $ A 192.0.2.1 ttl=60}
crd-unmanaged-type: {DNSEndpoint: {records: $ TXT text; ok.$ A 192.0.2.1}, both: ok.$ A 192.0.2.1}
crd-wrong-family: {DNSEndpoint: {records: $ A 2001:db8::1; ok.$ A 192.0.2.1}, both: ok.$ A 192.0.2.1}
crd-dkim:
  DNSEndpoint: {records: s._domainkey.$ CNAME s._domainkey.example.net}
  both: s._domainkey.$ CNAME s._domainkey.example.net
crd-underscore:
  DNSEndpoint: {records: _acme-challenge_ab12.$ CNAME ab12.example.net}
  both: _acme-challenge_ab12.$ CNAME ab12.example.net
crd-ann-target: {DNSEndpoint: {hostname: a.$, target: 203.0.113.9}, both: $ A 192.0.2.1}
crd-ann-ttl:
  DNSEndpoint: {ttl: 60}
  external-dns: $ A 192.0.2.1
  dnsapi: $ A 192.0.2.1 ttl=60
  difference: endpoint-annotations
crd-ctl:
  DNSEndpoint: {controller: other}
  external-dns: $ A 192.0.2.1
  dnsapi: ""
  difference: endpoint-controller
