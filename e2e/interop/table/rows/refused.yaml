# Route 53 refuses some of these. ExternalDNS then sends each name alone, in any order, so no row may need another name.
lb-hosts:
  LoadBalancer: {at: b.example.net a.example.net}
  external-dns: ""
  dnsapi: $ CNAME a.example.net
  difference: several-targets
target-hosts:
  LoadBalancer: {target: "b.example.net,a.example.net"}
  external-dns: ""
  dnsapi: $ CNAME a.example.net
  difference: several-targets
weight-alone:
  Ingress: {aws-weight: 5}
  external-dns: ""
  dnsapi: $ A 192.0.2.1
  difference: policy-without-identifier
identifier-alone: {Ingress: [{set-identifier: a}, {hosts: ok.$}], both: ok.$ A 192.0.2.1}
ing-alias-ip:
  Ingress: {alias: "true"}
  external-dns: ""
  dnsapi: $ A 192.0.2.1
  difference: alias-to-address
ing-alias-outside:
  Ingress: {alias: "true", at: lb.example.net}
  external-dns: ""
  dnsapi: $ CNAME lb.example.net
  difference: alias-to-address
ing-cloudfront:
  Ingress: {target: CLOUDFRONT}
  external-dns: ""
  dnsapi: $ A+AAAA alias CLOUDFRONT no-health
  difference: cloudfront-health
