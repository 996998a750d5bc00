# Fires when the job of cronjob.yaml has not passed for three runs, or is gone. The metrics are from kube-state-metrics.
#
#   kubectl apply --filename examples/check/alert.yaml
#
# Use the labels by which your Prometheus selects rules.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  namespace: dns-platform
  name: dns-check
  labels: {release: prometheus}
spec:
  groups:
    - name: dns-check
      rules:
        - alert: DnsapiOutsideCheckFailing
          expr: |
            time() - (
              max(kube_cronjob_status_last_successful_time{namespace="dns-platform", cronjob="dns-check"})
              or max(kube_cronjob_created{namespace="dns-platform", cronjob="dns-check"})
              or vector(0)
            ) > 90 * 60
          for: 10m
          labels: {severity: critical}
          annotations:
            summary: >-
              A delegation or DS may be wrong, because the CronJob dns-platform/dns-check does not pass.
              Read the log of its last pod.
