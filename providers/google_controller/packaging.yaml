# What the chart, the CRD and the alerts need beyond the code. tools/providers/packaging.py explains the fields.
shortName: gcpid
columns: {Project: .spec.projectID, Visibility: .spec.visibility}
nextStep: a GoogleIdentity, a ZoneClass and a Zone (docs/providers/google.md)
hints:
  serviceAccount.annotations: To link a Google service account on GKE, set iam.gke.io/gcp-service-account.
  settings.federationFile: Mount it, and the token that it names, with extraVolumes and extraVolumeMounts.
alerts:
  TokenExpires: null # Tokens are replaced every hour.
