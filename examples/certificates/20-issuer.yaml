# One issuer for all teams. It has no cloud credentials. `make demo-certificate` replaces the server with a local one.
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata: {name: letsencrypt}
spec:
  acme:
    server: https://acme-staging-v02.api.letsencrypt.org/directory
    privateKeySecretRef: {name: letsencrypt-account}
    solvers:
      - dns01:
          webhook:
            groupName: acme.dns.appthrust.io
            solverName: recordset
            config:
              zoneRef: {namespace: dns-platform, name: apps}
