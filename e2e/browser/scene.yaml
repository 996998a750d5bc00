# Specs by NAMESPACE/NAME. All are at Route 53. RecordSets default to the Zone example.com and a TTL of 300.
zones:
  dns-platform/example.com:
    protection: {deletionDelay: 24h}    # long, so that the deletion still waits when somebody looks
    allowedRecordSets:
      - namespaces: {selector: {matchLabels: {kubernetes.io/metadata.name: shop}}}
        records:
          - {name: {pattern: '(.+\.)?shop'}, types: [A, AAAA, CNAME, TXT, HTTPS]}
          - {name: {pattern: www|checkout}, types: [A, AAAA, CNAME]}
      - namespaces: {selector: {matchLabels: {kubernetes.io/metadata.name: payments}}}
        records:
          - {name: {pattern: '(.+\.)?pay'}, types: [A, AAAA, CNAME, TXT, NS]}
          - {name: {pattern: billing|checkout}, types: [A, AAAA, CNAME]}
  payments/pay.example.com:
    protection: {}
records:
  dns-platform/apex: {name: "@", type: A, a: {addresses: [192.0.2.1]}}
  dns-platform/caa: {name: "@", type: CAA, ttl: 3600, caa: {records: [{flags: 0, tag: issue, value: letsencrypt.org}]}}
  dns-platform/mx: {name: "@", type: MX, ttl: 3600, mx: {records: [{preference: 10, exchange: mail.example.com}]}}
  dns-platform/spf: {name: "@", type: TXT, txt: {values: [v=spf1 mx -all]}}
  dns-platform/dmarc: {name: _dmarc, type: TXT, txt: {values: [v=DMARC1; p=reject]}}
  dns-platform/mail: {name: mail, type: A, a: {addresses: [192.0.2.25]}}
  dns-platform/imaps: {name: _imaps._tcp, type: SRV, rdata: {values: [0 1 993 mail.example.com.]}}
  dns-platform/status: {name: status, type: CNAME, cname: {target: status.example.net}}

  shop/www: {name: www, type: CNAME, cname: {target: shop.example.com}}
  shop/store: {name: shop, type: A, a: {addresses: [198.51.100.10, 198.51.100.11]}}
  shop/store-ipv6: {name: shop, type: AAAA, aaaa: {addresses: ["2001:db8::10"]}}
  shop/store-https: {name: shop, type: HTTPS, rdata: {values: ["1 . alpn=h2,h3"]}}
  shop/api: {name: api.shop, type: A, ttl: 60, a: {addresses: [198.51.100.20]}}
  shop/images: {name: images.shop, type: CNAME, cname: {target: cdn.example.net}}
  shop/previews: {name: "*.preview.shop", type: A, a: {addresses: [198.51.100.30]}}
  shop/sale: {name: sale.shop, type: A, a: {addresses: [198.51.100.40]}}
  shop/blog: {name: blog, type: CNAME, cname: {target: blogs.example.net}}
  shop/checkout: {name: checkout, type: A, a: {addresses: [198.51.100.50]}}

  payments/checkout: {name: checkout, type: A, a: {addresses: [203.0.113.10]}}
  payments/billing: {name: billing, type: CNAME, cname: {target: api.pay.example.com}}
  payments/delegation: {name: pay, type: NS, ns: {fromZone: {name: pay.example.com}}}
  payments/legacy: {name: legacy.pay, type: A, a: {addresses: [203.0.113.99]}}
  payments/portal: {zoneRef: {name: pay.example.com}, name: "@", type: A, a: {addresses: [203.0.113.20]}}
  payments/api: {zoneRef: {name: pay.example.com}, name: api, type: A, a: {addresses: [203.0.113.21]}}
  payments/hooks: {zoneRef: {name: pay.example.com}, name: hooks, type: CNAME, cname: {target: api.pay.example.com}}
# The host of each Ingress, and the address of its load balancer. The last one has none yet.
ingresses:
  shop/web: {host: web.shop.example.com, address: 198.51.100.90}
  payments/invoices: {host: invoices.pay.example.com, address: 203.0.113.30}
  shop/beta: {host: beta.shop.example.com}
