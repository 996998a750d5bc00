# Saves the ledger every hour, and keeps the files for a week. docs/how-to/restore.md says how to restore one.
#
#   kubectl apply --filename examples/backup/cronjob.yaml
#
# Use your registry, and a storage class whose volumes outlive the cluster. Or copy the files to a bucket.
apiVersion: v1
kind: ServiceAccount
metadata: {namespace: dns-platform, name: dns-backup}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: dns-backup}
rules:
  - apiGroups: [dns.appthrust.io]
    resources: [zoneunits, zoneunitslices]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: dns-backup}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: dns-backup}
subjects: [{kind: ServiceAccount, namespace: dns-platform, name: dns-backup}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {namespace: dns-platform, name: dns-backup}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 10Gi}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {namespace: dns-platform, name: dns-backup}
spec:
  schedule: "17 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 900
      template:
        spec:
          serviceAccountName: dns-backup
          restartPolicy: OnFailure
          securityContext: {runAsNonRoot: true, fsGroup: 65532, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: backup
              image: registry.example/dns/dnsapi-cli:0.10.0
              workingDir: /backup
              command:
                - sh
                - -ec
                - |
                  kubectl get zoneunits,zoneunitslices --all-namespaces --output json > incomplete
                  mv incomplete "ledger-$(date -u +%Y%m%d-%H%M).json"
                  find . -maxdepth 1 -name 'ledger-*.json' -mtime +6 -delete
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              volumeMounts: [{name: backup, mountPath: /backup}]
          volumes: [{name: backup, persistentVolumeClaim: {claimName: dns-backup}}]
