# ExternalDNS reads the prefix without alpha.
both-prefixes: {LoadBalancer: {new/target: 203.0.113.1, alpha/target: 203.0.113.2}, both: $ A 203.0.113.1}
lb-old-prefix:
  LoadBalancer: {hostname: null, alpha/hostname: $}
  external-dns: ""
  dnsapi: $ A 192.0.2.1
  difference: either-prefix
lb-stale-old-target:
  LoadBalancer: {alpha/target: lb.example.net}
  external-dns: $ A 192.0.2.1
  dnsapi: $ CNAME lb.example.net
  difference: mixed-prefixes
stale-old-controller:
  LoadBalancer: {alpha/controller: other}
  external-dns: $ A 192.0.2.1
  dnsapi: ""
  difference: mixed-prefixes
