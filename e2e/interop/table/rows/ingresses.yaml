ing: {Ingress: {hosts: $ *.$}, both: $ A 192.0.2.1; *.$ A 192.0.2.1}
ing-tls: {Ingress: {tls: $ tls.$}, both: $ A 192.0.2.1; tls.$ A 192.0.2.1}
ing-host: {Ingress: {at: lb.example.net, ttl: 60}, both: $ CNAME lb.example.net ttl=60}
ing-mixed: {Ingress: {at: 192.0.2.1 lb.example.net}, both: $ A 192.0.2.1}
ing-target: {Ingress: {at: "", target: 203.0.113.9}, both: $ A 203.0.113.9}
ing-pending: {Ingress: [{at: ""}, {hosts: ok.$}], both: ok.$ A 192.0.2.1}
ing-controller: {Ingress: [{controller: other}, {hosts: ok.$}], both: ok.$ A 192.0.2.1}
ing-annotation: {Ingress: {hostname: a.$, internal-hostname: in.$}, both: $ A 192.0.2.1; a.$ A 192.0.2.1}
ing-only-annotation: {Ingress: {hostname: a.$, ingress-hostname-source: annotation-only}, both: a.$ A 192.0.2.1}
ing-only-hosts: {Ingress: {hostname: a.$, ingress-hostname-source: Defined-Hosts-Only}, both: $ A 192.0.2.1}
ing-source-mistyped:
  Ingress: {ingress-hostname-source: hosts}
  external-dns: ""
  dnsapi: $ A 192.0.2.1
  difference: invalid-values
ing-source-blank:
  Ingress: {ingress-hostname-source: ""}
  external-dns: ""
  dnsapi: $ A 192.0.2.1
  difference: invalid-values
ing-solver:
  Ingress: {labels: {acme.cert-manager.io/http01-solver: "true"}}
  external-dns: $ A 192.0.2.1
  dnsapi: ""
  difference: acme-solvers
ing-private:
  Ingress: {at: 192.0.2.1 10.0.0.1}
  external-dns: $ A 10.0.0.1 192.0.2.1
  dnsapi: $ A 192.0.2.1
  difference: private-targets
ing-cluster-name:
  Ingress: {at: web.apps.svc.cluster.local}
  external-dns: $ CNAME web.apps.svc.cluster.local
  dnsapi: ""
  difference: unusable-targets
