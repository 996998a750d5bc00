# What the chart, the CRD and the alerts need beyond the code. tools/providers/packaging.py explains the fields.
shortName: gcpid
columns: {Project: .spec.projectID, Visibility: .spec.visibility}
nextStep: a GoogleIdentity, a ZoneClass and a Zone (docs/providers/google.md)
hints:
  serviceAccount.annotations: To link a Google service account on GKE, set iam.gke.io/gcp-service-account.
  settings.federationFile: Mount it, and the token that it names, with extraVolumes and extraVolumeMounts.
metadataServers: # Workload Identity Federation for GKE
  169.254.169.252/32: [987, 988] # without Dataplane V2: the node rewrites the address before the policy applies
  169.254.169.254/32: [80, 8080] # with Dataplane V2
alerts:
  TokenExpires: null # Tokens are replaced every hour.
