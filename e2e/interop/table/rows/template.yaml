# --fqdn-template gives apps.$, and --min-ttl 120 seconds.
tpl-lb: {LoadBalancer: {hostname: null}, both: apps.$ A 192.0.2.1 ttl=120}
tpl-named: {LoadBalancer: {}, both: $ A 192.0.2.1 ttl=120}
tpl-internal:
  LoadBalancer: {hostname: null, internal-hostname: $, spec: {clusterIP: 10.255.255.2}}
  external-dns: $ A 10.255.255.2 ttl=120
  dnsapi: $ A 10.255.255.2 ttl=120; apps.$ A 192.0.2.1 ttl=120
  difference: template-names
tpl-headless:
  Headless: {hostname: null, pods: [{hostname: a}]}
  both: apps.$ A 198.51.100.1 ttl=120; a.apps.$ A 198.51.100.1 ttl=120
tpl-ingress: {Ingress: {hosts: ""}, both: apps.$ A 192.0.2.1 ttl=120}
tpl-route: {Gateway: {}, HTTPRoute: {hosts: ""}, both: apps.$ A 192.0.2.1 ttl=120}
tpl-route-named:
  Gateway: {}
  HTTPRoute: {hosts: "", hostname: $}
  both: $ A 192.0.2.1 ttl=120
below-min-ttl: {Ingress: {ttl: 60}, both: $ A 192.0.2.1 ttl=60}
