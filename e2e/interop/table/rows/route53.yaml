# Aliases and routing policies. The sources take over ExternalDNS's AAAA aliases; a new name gets one only on request.
lb-elb: {LoadBalancer: {at: ELB}, both: $ A+AAAA alias ELB}
lb-nlb: {LoadBalancer: {at: NLB}, both: $ A+AAAA alias NLB}
rt-elb: {Gateway: {at: NLB}, HTTPRoute: {}, both: $ A+AAAA alias NLB}
ing-alb: {Ingress: {at: ELB, ttl: 60}, both: $ A+AAAA alias ELB}
ing-dualstack: {Ingress: {at: ELB, alb.ingress.kubernetes.io/ip-address-type: dualstack}, both: $ A+AAAA alias ELB}
ing-no-health: {Ingress: {at: ELB, aws-evaluate-target-health: "false"}, both: $ A+AAAA alias ELB no-health}
ing-alias-false:
  Ingress: {at: ELB, alias: "false"}
  external-dns: $ A+AAAA alias ELB
  dnsapi: $ CNAME ELB
  difference: alias-false
ing-alias-a: {Ingress: {at: ELB, alias: A}, both: $ A+AAAA alias ELB}
ing-alias-aaaa:
  Ingress: {at: ELB, alias: AAAA}
  external-dns: $ A+AAAA alias ELB
  dnsapi: $ AAAA alias ELB
  difference: own-annotations
ing-alias-zone:
  Ingress: [{hosts: a.$, at: 192.0.2.1 2001:db8::1}, {target: a.$, alias: "true"}]
  both: $ A+AAAA alias a.$; a.$ A 192.0.2.1; a.$ AAAA 2001:db8::1
crd-elb: {DNSEndpoint: {records: $ CNAME ELB}, both: $ A+AAAA alias ELB}
crd-alias: {DNSEndpoint: {records: $ A ELB, properties: {alias: "true"}}, both: $ A alias ELB}
crd-alias-a: {DNSEndpoint: {records: $ CNAME ELB, properties: {alias: A}}, both: $ A alias ELB}
crd-alias-false: {DNSEndpoint: {records: $ CNAME ELB, properties: {alias: "false"}}, both: $ CNAME ELB}
crd-weight: {DNSEndpoint: {entry: {setIdentifier: a}, properties: {aws/weight: 5}}, both: $ A 192.0.2.1 id=a weight=5}
weights:
  Ingress: [{set-identifier: a, aws-weight: 100}, {set-identifier: b, aws-weight: 0, at: 192.0.2.2}]
  both: $ A 192.0.2.1 id=a weight=100; $ A 192.0.2.2 id=b weight=0
weights-uneven:
  Ingress: [{set-identifier: a, aws-weight: 1}, {set-identifier: b, aws-weight: 1, at: 192.0.2.2 2001:db8::2}]
  external-dns: $ A 192.0.2.1 id=a weight=1; $ A 192.0.2.2 id=b weight=1; $ AAAA 2001:db8::2 id=b weight=1
  dnsapi: $ A 192.0.2.1 id=a weight=1; $ A 192.0.2.2 id=b weight=1
  difference: uneven-families
en-weighted-alias:
  ExternalName: [{hostname: a.$, at: ELB}, {at: a.$, alias: "true", set-identifier: east, aws-weight: 255}]
  both: $ A+AAAA alias a.$ id=east weight=255; a.$ A+AAAA alias ELB
failover:
  Ingress: {set-identifier: b, aws-failover: SECONDARY, at: NLB}
  both: $ A+AAAA alias NLB failover=secondary id=b
latency: {Ingress: {set-identifier: a, aws-region: eu-west-1}, both: $ A 192.0.2.1 id=a latencyRegion=eu-west-1}
continent: {Ingress: {set-identifier: a, aws-geolocation-continent-code: EU}, both: $ A 192.0.2.1 geolocation=eu id=a}
subdivision:
  Ingress: {set-identifier: a, aws-geolocation-country-code: US, aws-geolocation-subdivision-code: CA}
  both: $ A 192.0.2.1 geolocation=us/ca id=a
multivalue: {Ingress: {set-identifier: a, aws-multi-value-answer: ""}, both: $ A 192.0.2.1 id=a multiValueAnswer=true}
lb-elbs: {LoadBalancer: {at: ELB NLB}, both: $ A+AAAA alias NLB}
cloudfront:
  Ingress: {target: CLOUDFRONT, aws-evaluate-target-health: "false"}
  both: $ A+AAAA alias CLOUDFRONT no-health
cloudfront-failover:
  Ingress: {target: CLOUDFRONT, aws-evaluate-target-health: "false", set-identifier: b, aws-failover: SECONDARY}
  both: $ A+AAAA alias CLOUDFRONT no-health failover=secondary id=b
geoproximity:
  Ingress: {set-identifier: a, aws-geoproximity-region: us-east-1}
  external-dns: $ A 192.0.2.1 geoProximityLocation=us-east-1/0 id=a
  dnsapi: ""
  difference: geoproximity
accelerator:
  Ingress: {at: a1.awsglobalaccelerator.com}
  both: $ A+AAAA alias a1.awsglobalaccelerator.com zone=Z2BJ6XQ5FK7U4H
api-gateway:
  Ingress: {at: d-a1.execute-api.us-east-1.amazonaws.com}
  both: $ A+AAAA alias d-a1.execute-api.us-east-1.amazonaws.com zone=Z1UJRXOUMOOFQ8
api-default-name:
  Ingress: {at: a1.execute-api.us-east-1.amazonaws.com}
  external-dns: $ A+AAAA alias a1.execute-api.us-east-1.amazonaws.com zone=Z1UJRXOUMOOFQ8
  dnsapi: $ CNAME a1.execute-api.us-east-1.amazonaws.com
  difference: api-default-names
s3-website: {Ingress: {at: s3-website-us-east-1.amazonaws.com}, both: $ CNAME s3-website-us-east-1.amazonaws.com}
target-zone:
  Ingress: {at: s3-website-us-east-1.amazonaws.com, alias: "true", aws-target-hosted-zone: Z3AQBSTGFYJSTF}
  both: $ A+AAAA alias s3-website-us-east-1.amazonaws.com zone=Z3AQBSTGFYJSTF
elb-and-address: {LoadBalancer: {at: ELB 192.0.2.1}, both: $ A 192.0.2.1; $ AAAA alias ELB}
