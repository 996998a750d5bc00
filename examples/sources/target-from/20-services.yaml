# To a field of a custom resource. The chart's value sources.references must let the controller read it.
apiVersion: v1
kind: Service
metadata:
  namespace: team-a
  name: by-crd
  annotations:
    external-dns.kubernetes.io/hostname: by-crd.shop.example.com
    external-dns.kubernetes.io/target-from: "frontdoors.example.net/ingress/main#{{ .status.dnsName }}"
spec:
  selector: {app: web}
  ports:
    - {port: 80}
---
# To the addresses of a Gateway in another namespace.
apiVersion: v1
kind: Service
metadata:
  namespace: team-a
  name: by-gateway
  annotations:
    external-dns.kubernetes.io/hostname: by-gateway.shop.example.com
    external-dns.kubernetes.io/target-from: "gateways.gateway.networking.k8s.io/ingress/public#{{ range .status.addresses }}{{ .value }},{{ end }}"
spec:
  selector: {app: web}
  ports:
    - {port: 80}
---
# To a shared load balancer's Service: its host name and, of its addresses, the IPv4 ones.
apiVersion: v1
kind: Service
metadata:
  namespace: team-a
  name: by-service
  annotations:
    external-dns.kubernetes.io/hostname: by-service.shop.example.com
    external-dns.kubernetes.io/target-from: 'services/ingress/shared#{{ range .status.loadBalancer.ingress }}{{ with index . "hostname" }}{{ . }},{{ end }}{{ with index . "ip" }}{{ if isIPv4 . }}{{ . }},{{ end }}{{ end }}{{ end }}'
spec:
  selector: {app: web}
  ports:
    - {port: 80}
