# Asks DNS twice an hour whether the parent zones delegate to your public Zones, and have the right DS.
# docs/how-to/monitor.md says what to do when it fails.
#
#   kubectl apply --filename examples/check/cronjob.yaml
#
# Use your registry. The pod's resolver must see the public DNS. If a private zone hides one of your domains from it,
# give the pod another one, with `dnsPolicy: None` and `dnsConfig: {nameservers: [ADDRESS]}`.
apiVersion: v1
kind: ServiceAccount
metadata: {namespace: dns-platform, name: dns-check}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: dns-check}
rules:
  - apiGroups: [dns.appthrust.io]
    resources: [zones]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: dns-check}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: dns-check}
subjects: [{kind: ServiceAccount, namespace: dns-platform, name: dns-check}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {namespace: dns-platform, name: dns-check}
spec:
  schedule: "7,37 * * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 300
      backoffLimit: 1
      template:
        spec:
          serviceAccountName: dns-check
          restartPolicy: Never
          securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
          containers:
            - name: check
              image: registry.example/dns/dnsapi-cli:0.10.0
              command:
                - sh
                - -c
                # The chart's alerts cover the other findings. No answer is a failure too, because it proves nothing.
                - |
                  kubectl-dns check --namespace dns-platform --output json | python3 -c '
                  import json, sys
                  report = json.load(sys.stdin)
                  outside = [one for one in report.get("findings", ()) if one["id"] in ("delegation", "ds")]
                  for finding in outside:
                      print(finding["id"], finding["result"], finding["message"])
                  if not outside:
                      sys.exit(f"No public Zone was checked: {report}")
                  sys.exit(any(one["result"] not in ("ok", "info") for one in outside))
                  '
              securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
              volumeMounts: [{name: tmp, mountPath: /tmp}]
          volumes: [{name: tmp, emptyDir: {}}]
