# A pipeline with a key of its own. The Secret holds aws_access_key_id and aws_secret_access_key.
apiVersion: externaldns.k8s.io/v1alpha1
kind: DNSProvider
metadata:
  namespace: team-b
  name: own-account
spec:
  type: aws
  protection: {}
  config:
    aws-account-id: "222233334444"
    aws-region: eu-west-1
  credentialsRef:
    name: team-b-dns
  domainFilter:
    include: [team-b.example.com]
