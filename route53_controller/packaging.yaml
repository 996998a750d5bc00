# What the chart, the CRD and the alerts need beyond the code. tools/providers/packaging.py explains the fields.
service: Amazon Route 53
enabled: true
metrics: route53_controller.aws.metrics:AwsMetrics
shortName: r53id
columns: {Account: .spec.accountID, Region: .spec.region}
nextStep: a Route53Identity, a ZoneClass and a Zone (examples/quickstart)
warning: '{{ include "dnsapi.keysAndRole" . | trim }}'
hints:
  serviceAccount.annotations: For IRSA, set aws.roleARN instead.
  settings.requestsPerSecond: AWS allows 10 for all tools together.
  settings.requestBurst: AWS allows 50 for all tools together.
  settings.changesPerSecond: AWS allows 100 for all tools together.
  settings.changeBurst: AWS allows 1500 for all tools together.
  settings.runtimeIdentityNamespaces: >-
    Empty: the release's namespace, dns-platform and sources.settings.pipelineNamespace. A list replaces these three,
    and ['*'] allows all.
  settings.allowedRoleArns: "They may be patterns. Empty: all."
values:
  aws:
    description: >-
      The controller's own AWS credentials. Identities with `credentials.runtime` use them. Leave this empty for EKS Pod
      Identity, and if all identities have their own Secret.
    texts:
      region:
        pattern: "^[a-z0-9-]*$"
        description: "Has no effect. Each identity has its own region, which `kubectl dns init --aws-region` sets."
      roleARN:
        pattern: ^(arn:aws[a-z-]*:iam::[0-9]{12}:role/.+)?$
        description: "IRSA: the role of the service account (annotation eks.amazonaws.com/role-arn)."
      secretName:
        pattern: ^[a-z0-9.-]*$
        description: >-
          Static keys: a Secret in the release's namespace with aws_access_key_id and aws_secret_access_key. Pods read
          it only when they start.
alerts:
  Throttled: {outcomes: Throttled|PriorRequestNotComplete}
  Denied:
    outcomes: AccessDenied|CredentialsUnavailable
    summary: "AWS refuses calls of {{ $labels.identity }} ({{ $labels.outcome }}): its zones do not change."
  LimitReached:
    expr: >-
      max by (namespace, identity) (last_over_time(route53_zone_failing_calls{outcome="LimitExceeded"}[3m])
      and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
    summary: An AWS quota of {{ $labels.identity }} is used up.
  BudgetShort:
    expr: >-
      histogram_quantile(0.95, sum by (namespace, budget, le) (rate(route53_budget_wait_seconds_bucket{priority="user"}[5m])
      and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds)) > 10
    for: 15m
    summary: Changes wait {{ $value | humanizeDuration }} because of the request rate of {{ $labels.budget }}.
  DnsapiChangePendingLong:
    expr: >-
      max by (namespace, zone) (route53_zone_pending_change_age_seconds
      and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) > 900
    for: 5m
    summary: Route 53 has not published a change in {{ $labels.zone }} for {{ $value | humanizeDuration }}.
