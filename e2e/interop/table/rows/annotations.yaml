# Annotations that all kinds share.
names: {LoadBalancer: {hostname: "a.$, b.$"}, both: a.$ A 192.0.2.1; b.$ A 192.0.2.1}
name-twice: {LoadBalancer: {hostname: "$,$"}, both: $ A 192.0.2.1}
name-comma: {LoadBalancer: {hostname: "$,"}, both: $ A 192.0.2.1}
name-dot: {LoadBalancer: {hostname: $.}, both: $ A 192.0.2.1}
name-upper: {LoadBalancer: {hostname: WWW.$}, both: www.$ A 192.0.2.1}
name-wildcard: {LoadBalancer: {hostname: "*.$"}, both: "*.$ A 192.0.2.1"}
name-punycode: {LoadBalancer: {hostname: xn--bcher-kva.$}, both: xn--bcher-kva.$ A 192.0.2.1}
name-underscore: {LoadBalancer: {hostname: a_b.$}, both: a_b.$ A 192.0.2.1}
name-elsewhere: {LoadBalancer: {hostname: "www.example.org,ok.$"}, both: ok.$ A 192.0.2.1}
ttl: {LoadBalancer: {ttl: 60}, both: $ A 192.0.2.1 ttl=60}
ttl-duration: {LoadBalancer: {ttl: 1m30s}, both: $ A 192.0.2.1 ttl=90}
ttl-fraction: {LoadBalancer: {ttl: 1.5h}, both: $ A 192.0.2.1 ttl=5400}
ttl-one: {LoadBalancer: {ttl: 1}, both: $ A 192.0.2.1 ttl=1}
ttl-zero: {LoadBalancer: {ttl: 0}, both: $ A 192.0.2.1}
ttl-negative: {LoadBalancer: {ttl: -5}, both: $ A 192.0.2.1}
ttl-mistyped: {LoadBalancer: {ttl: 1d}, both: $ A 192.0.2.1}
target: {LoadBalancer: {target: 203.0.113.9}, both: $ A 203.0.113.9}
target-families: {LoadBalancer: {target: "203.0.113.9, 2001:db8::9"}, both: $ A 203.0.113.9; $ AAAA 2001:db8::9}
target-host: {LoadBalancer: {target: lb.example.net.}, both: $ CNAME lb.example.net}
target-blank: {LoadBalancer: {target: ""}, both: $ A 192.0.2.1}
target-comma: {LoadBalancer: {target: "203.0.113.9,"}, both: $ A 203.0.113.9}
target-mixed: {LoadBalancer: {target: "203.0.113.9,lb.example.net"}, both: $ A 203.0.113.9}
target-itself:
  LoadBalancer: {hostname: "$,ok.$", target: $}
  external-dns: $ CNAME $; ok.$ CNAME $
  dnsapi: ok.$ CNAME $
  difference: unusable-targets
controller: {LoadBalancer: {controller: dns-controller}, both: $ A 192.0.2.1}
controller-other: {LoadBalancer: [{controller: other}, {hostname: ok.$}], both: ok.$ A 192.0.2.1}
controller-blank: {LoadBalancer: [{controller: ""}, {hostname: ok.$}], both: ok.$ A 192.0.2.1}
