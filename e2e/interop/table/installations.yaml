# Each also has the flags of its provider, --domain-filter, --policy=sync and an owner id.
all-sources:
  rows: [annotations, prefixes, services, pods-and-nodes, ingresses, routes, endpoints, other-kinds, route53, shared-names]
  flags: >-
    --source=service --source=ingress --source=crd --source=gateway-httproute --source=gateway-grpcroute
    --source=gateway-tlsroute --source=gateway-tcproute --source=gateway-udproute --gateway-listener-sets
    --source=istio-gateway --source=istio-virtualservice --source=traefik-proxy --source=openshift-route
alpha-prefix:
  rows: [annotations, alpha-prefix, pods-and-nodes, ingresses, route53]
  flags: >-
    --source=service --source=ingress --source=crd --source=gateway-httproute
    --annotation-prefix=external-dns.alpha.kubernetes.io/
more-types:
  rows: [types]
  flags: >-
    --source=service --source=crd --managed-record-types=A --managed-record-types=CNAME --managed-record-types=TXT
    --managed-record-types=MX --managed-record-types=NS --managed-record-types=SRV --managed-record-types=NAPTR
filters:
  rows: [filters]
  flags: >-
    --source=service --source=ingress --source=crd --source=gateway-httproute --source=openshift-route
    --namespace=apps --label-filter=dns!=off --annotation-filter=!example.net/dns --ingress-class=public
    --ignore-ingress-tls-spec --gateway-label-filter=!edge --exclude-target-net=10.0.0.0/8
    --exclude-domains=in.excluded.example.com --exclude-record-types=AAAA --openshift-router-name=two
    --aws-prefer-cname --no-aws-evaluate-target-health
template:
  rows: [template]
  flags: >-
    --source=service --source=ingress --source=gateway-httproute --fqdn-template={{.Namespace}}.{{.Name}}.example.com
    --min-ttl=2m
other-flags:
  rows: [other-flags]
  flags: >-
    --source=service --source=ingress --source=gateway-httproute --fqdn-template=t.{{.Name}}.example.com
    --combine-fqdn-annotation --ignore-hostname-annotation --expose-internal-ipv6 --no-exclude-unschedulable
    --gateway-name=outer --gateway-namespace=apps
refused:
  rows: [refused]
  flags: --source=service --source=ingress
cloudflare:
  provider: cloudflare
  rows: [cloudflare]
  flags: --source=ingress --source=crd --cloudflare-proxied
