# More types than the default, but not AAAA.
crd-txt: {DNSEndpoint: {records: $ TXT "v=spf1 -all"}, both: $ TXT "v=spf1 -all"}
crd-txt-values: {DNSEndpoint: {records: $ TXT "one" | "two"}, both: $ TXT "one" | "two"}
crd-txt-parts:
  DNSEndpoint: {records: $ TXT "one" "two"}
  external-dns: $ TXT "one" "two"
  dnsapi: $ TXT "onetwo"
  difference: txt-strings
  preview: TakenOver  # the text is the same, so an existing record keeps its strings
crd-mx:
  DNSEndpoint: {records: $ MX 10 a.example.net | 20 b.example.net}
  both: $ MX 10 a.example.net | 20 b.example.net
crd-ns: {DNSEndpoint: {records: $ NS a.example.net | b.example.net}, both: $ NS a.example.net b.example.net}
crd-ns-dot:
  DNSEndpoint: {records: $ NS a.example.net.}
  external-dns: ""
  dnsapi: $ NS a.example.net
  difference: final-dots
crd-srv:
  DNSEndpoint: {records: _sip._tcp.$ SRV 1 2 5060 sip.example.net.}
  both: _sip._tcp.$ SRV 1 2 5060 sip.example.net
crd-srv-no-dot:
  DNSEndpoint: {records: _sip._tcp.$ SRV 1 2 5060 sip.example.net}
  external-dns: ""
  dnsapi: _sip._tcp.$ SRV 1 2 5060 sip.example.net
  difference: final-dots
crd-naptr:
  DNSEndpoint: {records: $ NAPTR 1 2 "S" "SIP+D2U" "" sip.example.net.}
  both: $ NAPTR 1 2 "S" "SIP+D2U" "" sip.example.net
lb-no-aaaa: {LoadBalancer: {at: 192.0.2.1 2001:db8::1}, both: $ A 192.0.2.1}
alias-no-aaaa: {LoadBalancer: {at: ELB}, both: $ A alias ELB}
np-srv:
  Node: {internal: 10.0.0.1}
  NodePort: {spec: {ports: [{port: 80, nodePort: 30001}]}}
  external-dns: $ A 10.0.0.1; _np-srv._tcp.$ SRV 0 50 30001 $
  dnsapi: $ A 10.0.0.1
  difference: node-port-srv
# The zone has its own NS record there, which ExternalDNS now sees and does not own.
apex:
  LoadBalancer: {}
  external-dns: ""
  dnsapi: $ A 192.0.2.1
  difference: apex
