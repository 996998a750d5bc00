# The proxy is on by default.
cf: {Ingress: {}, both: $ A 192.0.2.1 proxied=true ttl=auto}
cf-elb: {Ingress: {at: ELB}, both: $ CNAME ELB proxied=true ttl=auto}
cf-wildcard: {Ingress: {hosts: "*.$"}, both: "*.$ A 192.0.2.1 proxied=true ttl=auto"}
cf-proxied-ttl: {Ingress: {ttl: 120}, both: $ A 192.0.2.1 proxied=true ttl=auto}
cf-direct: {Ingress: {cloudflare-proxied: "false", at: 192.0.2.1 192.0.2.2}, both: $ A 192.0.2.1 192.0.2.2 ttl=auto}
cf-direct-ttl: {Ingress: {cloudflare-proxied: "False", ttl: 120}, both: $ A 192.0.2.1 ttl=120}
cf-direct-zero: {Ingress: {cloudflare-proxied: 0}, both: $ A 192.0.2.1 ttl=auto}
cf-comment: {Ingress: {cloudflare-record-comment: shop}, both: $ A 192.0.2.1 comment=shop proxied=true ttl=auto}
cf-tags: {Ingress: {cloudflare-tags: "a:1, b:2"}, both: $ A 192.0.2.1 proxied=true tags=a:1/b:2 ttl=auto}
cf-property:
  DNSEndpoint: {properties: {external-dns.kubernetes.io/cloudflare-proxied: "false"}}
  both: $ A 192.0.2.1 ttl=auto
cf-property-comment:
  DNSEndpoint: {properties: {external-dns.kubernetes.io/cloudflare-record-comment: shop}}
  both: $ A 192.0.2.1 comment=shop proxied=true ttl=auto
cf-property-alpha:
  DNSEndpoint: {properties: {external-dns.alpha.kubernetes.io/cloudflare-proxied: "false"}}
  both: $ A 192.0.2.1 ttl=auto
cf-property-current:
  DNSEndpoint: {properties: {cloudflare/proxied: "false", cloudflare/record-comment: shop, cloudflare/tags: "a:1,b:2"}}
  both: $ A 192.0.2.1 comment=shop tags=a:1/b:2 ttl=auto
cf-property-twice:
  DNSEndpoint: {properties: {cloudflare/proxied: "false", external-dns.kubernetes.io/cloudflare-proxied: "true"}}
  both: $ A 192.0.2.1 ttl=auto
cf-crd-annotation:
  DNSEndpoint: {cloudflare-proxied: "false"}
  external-dns: $ A 192.0.2.1 proxied=true ttl=auto
  dnsapi: $ A 192.0.2.1 ttl=auto
  difference: endpoint-annotations
cf-mistyped: {Ingress: {cloudflare-proxied: "no"}, both: $ A 192.0.2.1 proxied=true ttl=auto}
cf-identifier:
  Ingress: {set-identifier: a}
  external-dns: $ A 192.0.2.1 proxied=true ttl=auto
  dnsapi: ""
  difference: set-identifier
