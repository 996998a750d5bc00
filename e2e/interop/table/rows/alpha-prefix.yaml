# ExternalDNS reads the prefix with alpha.
alpha-gateway: {Gateway: {target: 203.0.113.9}, HTTPRoute: {ttl: 60}, both: $ A 203.0.113.9 ttl=60}
alpha-and-new:
  LoadBalancer: {new/target: 203.0.113.1, alpha/target: 203.0.113.2}
  external-dns: $ A 203.0.113.2
  dnsapi: $ A 203.0.113.1
  difference: mixed-prefixes
lb-new-prefix:
  LoadBalancer: {hostname: null, new/hostname: $}
  external-dns: ""
  dnsapi: $ A 192.0.2.1
  difference: either-prefix
