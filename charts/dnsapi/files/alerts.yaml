# Alerts, each with a section in docs/alerts.md.
# The chart (templates/monitoring.yaml) takes the groups of the components that are switched on and `controllers`. It
# replaces ALERTS_PAGE by the address of that page (prometheusRule.runbookURL), and NAMESPACE by its own.
# What is absent is asked for by namespace: elsewhere another release may have the same component, and be well.
# Series without a namespace count too, because a scrape configuration may lack that label.
# A provider's alerts come from tools/providers/alerts.py and from packaging.yaml in its folder.
#
# Three patterns recur:
# - Other programs serve metrics with our names. Only our processes serve dnsapi_process_start_time_seconds, so
#   `and on (job, instance, namespace, pod)` with it keeps our series. A label that nobody has matches too.
# - Retries become rare, so an alert about a lasting failure reads a gauge, not the rate of errors.
# - `last_over_time(...[3m])` keeps what a pod said last while its successor starts. With `unless ..._zone_programmed`,
#   that ends as soon as a pod reports the zone.
groups:
  - name: dnsapi.controllers
    rules:
      - alert: DnsapiNoLeader
        expr: |
          max by (namespace, name) (
            leader_election_master_status{name=~"dnsapi-.+"}
              and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) < 1
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: "No pod leads {{ $labels.name }}: changes are not processed."
          runbook_url: ALERTS_PAGE#dnsapinoleader
      - alert: DnsapiTwoLeaders
        # Prometheus keeps the last sample of a deleted pod for up to five minutes. So a pod counts only if it was scraped
        # in the last two minutes, and led before them: a leader and its successor never count at once.
        expr: |
          count by (cluster, namespace, name) (
            max by (cluster, namespace, name, pod, instance) (
              min_over_time(leader_election_master_status{name=~"dnsapi-.+"}[2m]) == 1
                and leader_election_master_status offset 2m == 1
                and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds)) > 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "More than one pod leads {{ $labels.name }}."
          runbook_url: ALERTS_PAGE#dnsapitwoleaders
      - alert: DnsapiTwoInstallations
        # Leases are of a namespace, so that each of two installations has its leader. Several provider controllers may
        # be right, so of them DnsapiZoneServedTwice tells. `cluster` is there where one Prometheus sees several.
        expr: |
          count by (cluster, name) (
            max by (cluster, namespace, name) (leader_election_master_status{name=~"dnsapi-(core|sources)"}) == 1) > 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.name }} runs in {{ $value }} namespaces and writes the same objects."
          runbook_url: ALERTS_PAGE#dnsapitwoinstallations
      - alert: DnsapiPodRestarts
        # Pods that start and die again and again are seen now and then, so that nothing is absent for long enough.
        expr: max by (namespace, pod) (changes(dnsapi_process_start_time_seconds[30m])) > 2
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.pod }} restarted {{ $value }} times in half an hour."
          runbook_url: ALERTS_PAGE#dnsapipodrestarts
      - alert: DnsapiReconcileErrors
        # Either an object keeps failing, or many reconciles fail and succeed at the next try.
        expr: |
          max by (namespace, controller) (dnsapi_controller_failing_objects{error="retried"}) > 0
            or sum by (namespace, controller) (
              rate(controller_runtime_reconcile_errors_total[5m])
                and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds)
            / sum by (namespace, controller) (
              rate(controller_runtime_reconcile_total[5m])
                and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) > 0.2
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Reconciles of {{ $labels.controller }} keep failing."
          runbook_url: ALERTS_PAGE#dnsapireconcileerrors
      - alert: DnsapiTerminalErrors
        expr: |
          max by (namespace, controller) (dnsapi_controller_failing_objects{error="terminal"}) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.controller }} has objects with errors that a retry cannot solve."
          runbook_url: ALERTS_PAGE#dnsapiterminalerrors
      - alert: DnsapiQueueSlow
        # The window is a third of `for`, so that the slow starts of an upgrade and a rollback do not add up to it.
        expr: |
          histogram_quantile(0.95, sum by (namespace, controller, le) (
            rate(workqueue_queue_duration_seconds_bucket[5m])
              and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds)) > 60
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Changes wait {{ $value | humanizeDuration }} until {{ $labels.controller }} processes them."
          runbook_url: ALERTS_PAGE#dnsapiqueueslow
      - alert: DnsapiWorkerStuck
        expr: |
          max by (namespace, controller) (
            workqueue_longest_running_processor_seconds
              and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) > 600
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.controller }} has processed one object for {{ $value | humanizeDuration }}."
          runbook_url: ALERTS_PAGE#dnsapiworkerstuck
      - alert: DnsapiWatchStuck
        expr: max by (namespace, pod, resource) (dnsapi_informer_last_event_age_seconds) > 420
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.pod }} has received no changes of {{ $labels.resource }} for {{ $value | humanizeDuration }}."
          runbook_url: ALERTS_PAGE#dnsapiwatchstuck
      - alert: DnsapiUndecodableObjects
        # As many as there are now, not as many as came: an object that was there at the start is ignored just the same.
        expr: max by (namespace, resource) (dnsapi_informer_unfit_objects) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} objects of {{ $labels.resource }} cannot be read and are ignored."
          runbook_url: ALERTS_PAGE#dnsapiundecodableobjects
      # Zones of all providers: the metrics of each controller begin with its own name.
      - alert: DnsapiZoneMissing
        expr: |
          max by (namespace, zone) (
            ({__name__=~".+_zone_problems",reason="ZoneMissing"}
              or last_over_time({__name__=~".+_zone_problems",reason="ZoneMissing"}[3m])
                unless on (namespace, zone) {__name__=~".+_zone_programmed"})
            and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            The provider no longer has the zone of {{ $labels.zone }}: none of its names resolve there. Run `kubectl dns
            check`, and follow the Zone's message to create it again.
          runbook_url: ALERTS_PAGE#dnsapizonemissing
      - alert: DnsapiClusterDisplaced
        expr: |
          max by (namespace, zone) (
            ({__name__=~".+_zone_problems",reason="Displaced"}
              or last_over_time({__name__=~".+_zone_problems",reason="Displaced"}[3m])
                unless on (namespace, zone) {__name__=~".+_zone_programmed"})
            and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: >-
            Another cluster with this one's name has taken over {{ $labels.zone }}: its names may lead there. To take
            them back, run `kubectl dns activate` here.
          runbook_url: ALERTS_PAGE#dnsapiclusterdisplaced
      - alert: DnsapiZoneFailing
        expr: |
          max by (namespace, zone, reason) (
            ({__name__=~".+_zone_problems",team="",reason!~"ZoneMissing|RestoreUnfinished|Displaced"}
              or last_over_time({__name__=~".+_zone_problems",team="",reason!~"ZoneMissing|RestoreUnfinished|Displaced"}[3m])
                unless on (namespace, zone) {__name__=~".+_zone_programmed"})
            and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            The Zone {{ $labels.zone }} has the problem {{ $labels.reason }}: its changes may wait. Run `kubectl dns
            zones --all-namespaces`, and follow the Zone's message.
          runbook_url: ALERTS_PAGE#dnsapizonefailing
      - alert: DnsapiRecordSetsFailing
        # One alert for each team and reason, so that a mistake that nobody corrects hides no other problem.
        expr: |
          max by (namespace, zone, team, reason) (
            ({__name__=~".+_zone_problems",team!="",reason!="QuotaReached"}
              or last_over_time({__name__=~".+_zone_problems",team!="",reason!="QuotaReached"}[3m])
                unless on (namespace, zone) {__name__=~".+_zone_programmed"})
            and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            RecordSets of {{ $labels.team }} in {{ $labels.zone }} are not published as declared ({{ $labels.reason }}).
            Run `kubectl dns records --problems --namespace {{ $labels.team }}`.
          runbook_url: ALERTS_PAGE#dnsapirecordsetsfailing
      - alert: DnsapiQuotaReached
        expr: |
          max by (namespace, zone, team) (
            ({__name__=~".+_zone_problems",reason="QuotaReached"}
              or last_over_time({__name__=~".+_zone_problems",reason="QuotaReached"}[3m])
                unless on (namespace, zone) {__name__=~".+_zone_programmed"})
            and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            The provider refuses records of {{ $labels.team }} in {{ $labels.zone }}, because a quota is used up. Have
            the quota raised, or delete records that are not needed.
          runbook_url: ALERTS_PAGE#dnsapiquotareached
      - alert: DnsapiRestoreUnfinished
        expr: |
          max by (namespace, zone) (
            ({__name__=~".+_zone_problems",reason="RestoreUnfinished"}
              or last_over_time({__name__=~".+_zone_problems",reason="RestoreUnfinished"}[3m])
                unless on (namespace, zone) {__name__=~".+_zone_programmed"})
            and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            The restore of {{ $labels.zone }} is unfinished: its changes wait. Apply today's manifests, then run
            `kubectl dns restore`.
          runbook_url: ALERTS_PAGE#dnsapirestoreunfinished
      - alert: DnsapiDeletionsHeld
        expr: |
          max by (namespace, zone) (
            ({__name__=~".+_zone_held_deletions"}
              or last_over_time({__name__=~".+_zone_held_deletions"}[3m])
                unless on (namespace, zone) {__name__=~".+_zone_programmed"})
            and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            Deletions in {{ $labels.zone }} are held, for example because they are unusually many or the Zone's namespace
            is being deleted. To delete the records, run `kubectl dns confirm`, with `--only` for single namespaces. To
            keep them, run `kubectl dns keep`.
          runbook_url: ALERTS_PAGE#dnsapideletionsheld
      - alert: DnsapiZonePaused
        # What a pod said last counts until its successor has looked at the zone: a rolling update does not begin anew.
        # The gauge also counts a restore, which `kubectl dns resume` does not end.
        expr: |
          max by (namespace, zone) (
            last_over_time({__name__=~".+_zone_paused"}[15m]) > 0
              unless on (job, instance, namespace, pod, zone)
                last_over_time({__name__=~".+_zone_problems",reason="RestoreUnfinished"}[15m])
              and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[15m]))
        for: 12h
        labels: {severity: warning}
        annotations:
          summary: "The zone {{ $labels.zone }} has been paused for twelve hours: its changes wait."
          runbook_url: ALERTS_PAGE#dnsapizonepaused
      - alert: DnsapiDnssecBroken
        expr: |
          max by (namespace, zone) (
            ({__name__=~".+_zone_dnssec_broken"}
              or last_over_time({__name__=~".+_zone_dnssec_broken"}[3m])
                unless on (namespace, zone) {__name__=~".+_zone_programmed"})
            and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m])) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Resolvers may refuse the zone {{ $labels.zone }}: its signing fails, or its DS fits no key."
          runbook_url: ALERTS_PAGE#dnsapidnssecbroken
      - alert: DnsapiZoneNotProgrammed
        # A busy zone always has a change on its way. So something must fail, or a sent change must be overdue, or records
        # must wait while nothing is sent and no count moves.
        expr: |
          min by (namespace, zone) (
            last_over_time({__name__=~".+_zone_programmed"}[3m]) < 1
              and on (job, instance, namespace, pod, zone) (
                last_over_time({__name__=~".+_zone_problems"}[3m])
                or last_over_time({__name__=~".+_zone_pending_change_age_seconds"}[3m]) > 900
                or last_over_time({__name__=~".+_zone_record_sets",state=~"pending|deferred|unknown"}[3m]) > 0
                  unless on (job, instance, namespace, pod, zone) (
                    changes(({__name__=~".+_zone_record_sets"}
                    and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds)[15m:1m]) > 0
                    or {__name__=~".+_zone_pending_change_age_seconds"} > 0))
              and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The zone {{ $labels.zone }} or one of its records has had a problem for an hour."
          runbook_url: ALERTS_PAGE#dnsapizonenotprogrammed
      - alert: DnsapiZoneServedTwice
        expr: |
          count by (cluster, zone) (max by (cluster, namespace, zone) (
            {__name__=~".+_zone_programmed"}
              and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds)) > 1
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "Controllers in {{ $value }} namespaces manage the zone {{ $labels.zone }}."
          runbook_url: ALERTS_PAGE#dnsapizoneservedtwice
      - alert: DnsapiDrift
        # Our series are chosen first: `increase` drops names, and fails if two series of another program are then equal.
        expr: |
          sum by (namespace, zone) (
            increase(({__name__=~".+_drift_total",zone!=""}
              and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds)[1h:1m])) > 5
        labels: {severity: warning}
        annotations:
          summary: "Somebody else changes records of {{ $labels.zone }} at the provider."
          runbook_url: ALERTS_PAGE#dnsapidrift
  - name: dnsapi.core
    rules:
      - alert: DnsapiCoreAbsent
        expr: |
          absent(leader_election_master_status{namespace="NAMESPACE",name="dnsapi-core"})
            unless on () leader_election_master_status{namespace="",name="dnsapi-core"}
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No pod of core in {{ $labels.namespace }} reports metrics: Zones and RecordSets are not processed."
          runbook_url: ALERTS_PAGE#dnsapicoreabsent
      - alert: DnsapiWebhookUnreachable
        # The webhook's own pods may be healthy. Core asks when a delayed deletion is near; the sources see refused writes.
        expr: |
          max by (namespace) (dnsapi_webhook_unreachable or dnsapi_sources_findings{reason="WebhookUnreachable"}) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: >-
            The API server cannot call the webhook of dnsapi: nobody can create, change or rescue a RecordSet. Run
            `kubectl dns check` for the error, repair the webhook, then apply refused manifests again.
          runbook_url: ALERTS_PAGE#dnsapiwebhookunreachable
      - alert: DnsapiFollowerBehind
        # The age of the oldest difference, because a busy pair always has a few that are under way.
        expr: max by (namespace, zone) (dnsapi_follower_behind_seconds) > 600
        labels: {severity: warning}
        annotations:
          summary: >-
            The Zone {{ $labels.zone }} has been behind its leader for more than ten minutes: their answers may differ.
            Its status.following says why.
          runbook_url: ALERTS_PAGE#dnsapifollowerbehind
      - alert: DnsapiCopyOutdated
        expr: max by (namespace, zone, record) (dnsapi_follower_outdated_copy) > 0
        labels: {severity: warning}
        annotations:
          summary: >-
            The follower {{ $labels.zone }} still answers with the old content of {{ $labels.record }}: an edit cannot
            be copied. Keep the old target running, and follow the warning NotCopied of the RecordSet.
          runbook_url: ALERTS_PAGE#dnsapicopyoutdated
  # Providers: generated by `python -m tools.provider_lists`; do not edit.
  - name: dnsapi.route53
    rules:
    - alert: DnsapiRoute53Absent
      expr: absent(leader_election_master_status{namespace="NAMESPACE",name="dnsapi-route53"}) unless on () leader_election_master_status{namespace="",name="dnsapi-route53"}
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: 'No pod of route53 in {{ $labels.namespace }} reports metrics: no change reaches Route 53.'
        runbook_url: ALERTS_PAGE#dnsapiroute53absent
    - alert: DnsapiRoute53Throttled
      expr: max by (namespace, identity) (({__name__=~"route53_(zone_failing_calls|identity_denied)",outcome=~"Throttled|PriorRequestNotComplete"}
        or last_over_time({__name__=~"route53_(zone_failing_calls|identity_denied)",outcome=~"Throttled|PriorRequestNotComplete"}[3m])
        unless on (namespace, zone) route53_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        or sum by (namespace, identity) (rate(route53_api_calls_total{outcome=~"Throttled|PriorRequestNotComplete"}[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) > 0.1
      for: 20m
      labels:
        severity: warning
      annotations:
        summary: 'Route 53 limits the requests of {{ $labels.identity }}: changes are late.'
        runbook_url: ALERTS_PAGE#dnsapiroute53throttled
    - alert: DnsapiRoute53Denied
      expr: max by (namespace, identity, outcome) (({__name__=~"route53_(zone_failing_calls|identity_denied)",outcome=~"AccessDenied|CredentialsUnavailable"}
        or last_over_time({__name__=~"route53_(zone_failing_calls|identity_denied)",outcome=~"AccessDenied|CredentialsUnavailable"}[3m])
        unless on (namespace, zone) route53_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
      for: 15m
      labels:
        severity: critical
      annotations:
        summary: 'AWS refuses calls of {{ $labels.identity }} ({{ $labels.outcome }}): its zones do not change.'
        runbook_url: ALERTS_PAGE#dnsapiroute53denied
    - alert: DnsapiRoute53Unavailable
      expr: max by (namespace, identity) (({__name__=~"route53_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome"}
        or last_over_time({__name__=~"route53_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome"}[3m])
        unless on (namespace, zone) route53_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        or sum by (namespace, identity) (rate(route53_api_calls_total{outcome=~"Unavailable|UnknownOutcome"}[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) / sum by (namespace, identity) (rate(route53_api_calls_total[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) > 0.25
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Many calls of {{ $labels.identity }} get no response.
        runbook_url: ALERTS_PAGE#dnsapiroute53unavailable
    - alert: DnsapiRoute53LimitReached
      expr: max by (namespace, identity) (last_over_time(route53_zone_failing_calls{outcome="LimitExceeded"}[3m])
        and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
      labels:
        severity: warning
      annotations:
        summary: An AWS quota of {{ $labels.identity }} is used up.
        runbook_url: ALERTS_PAGE#dnsapiroute53limitreached
    - alert: DnsapiRoute53BudgetShort
      expr: histogram_quantile(0.95, sum by (namespace, budget, le) (rate(route53_budget_wait_seconds_bucket{priority="user"}[5m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds)) > 10
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Changes wait {{ $value | humanizeDuration }} because of the request rate of {{ $labels.budget }}.
        runbook_url: ALERTS_PAGE#dnsapiroute53budgetshort
    - alert: DnsapiChangePendingLong
      expr: max by (namespace, zone) (route53_zone_pending_change_age_seconds and on (job, instance, namespace, pod)
        dnsapi_process_start_time_seconds) > 900
      for: 5m
      labels:
        severity: warning
      annotations:
        summary: Route 53 has not published a change in {{ $labels.zone }} for {{ $value | humanizeDuration }}.
        runbook_url: ALERTS_PAGE#dnsapichangependinglong
  - name: dnsapi.cloudflare
    rules:
    - alert: DnsapiCloudflareAbsent
      expr: absent(leader_election_master_status{namespace="NAMESPACE",name="dnsapi-cloudflare"}) unless on () leader_election_master_status{namespace="",name="dnsapi-cloudflare"}
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: 'No pod of cloudflare in {{ $labels.namespace }} reports metrics: no change reaches Cloudflare.'
        runbook_url: ALERTS_PAGE#dnsapicloudflareabsent
    - alert: DnsapiCloudflareThrottled
      expr: sum by (namespace, identity) (increase(cloudflare_api_calls_total{outcome="Throttled"}[1h]) and on (job,
        instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[1h])) > 3
      labels:
        severity: warning
      annotations:
        summary: 'Cloudflare keeps refusing calls of {{ $labels.identity }}: there are too many.'
        runbook_url: ALERTS_PAGE#dnsapicloudflarethrottled
    - alert: DnsapiCloudflareDenied
      expr: max by (namespace, identity) (({__name__=~"cloudflare_(zone_failing_calls|identity_denied)",outcome="AccessDenied"}
        or last_over_time({__name__=~"cloudflare_(zone_failing_calls|identity_denied)",outcome="AccessDenied"}[3m])
        unless on (namespace, zone) cloudflare_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
      for: 15m
      labels:
        severity: critical
      annotations:
        summary: Cloudflare denies calls of {{ $labels.identity }}.
        runbook_url: ALERTS_PAGE#dnsapicloudflaredenied
    - alert: DnsapiCloudflareUnavailable
      expr: max by (namespace, identity) (({__name__=~"cloudflare_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome"}
        or last_over_time({__name__=~"cloudflare_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome"}[3m])
        unless on (namespace, zone) cloudflare_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        or sum by (namespace, identity) (rate(cloudflare_api_calls_total{outcome=~"Unavailable|UnknownOutcome"}[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) / sum by (namespace, identity) (rate(cloudflare_api_calls_total[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) > 0.25
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Many calls of {{ $labels.identity }} get no response.
        runbook_url: ALERTS_PAGE#dnsapicloudflareunavailable
    - alert: DnsapiCloudflareTokenExpires
      expr: min by (namespace, identity) (cloudflare_token_expiry_timestamp_seconds and on (job, instance, namespace,
        pod) dnsapi_process_start_time_seconds) - time() < 604800
      for: 1h
      labels:
        severity: warning
      annotations:
        summary: The API token of {{ $labels.identity }} expires within a week.
        runbook_url: ALERTS_PAGE#dnsapicloudflaretokenexpires
  - name: dnsapi.rfc2136
    rules:
    - alert: DnsapiRfc2136Absent
      expr: absent(leader_election_master_status{namespace="NAMESPACE",name="dnsapi-rfc2136"}) unless on () leader_election_master_status{namespace="",name="dnsapi-rfc2136"}
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: 'No pod of rfc2136 in {{ $labels.namespace }} reports metrics: no change reaches DNS servers.'
        runbook_url: ALERTS_PAGE#dnsapirfc2136absent
    - alert: DnsapiRfc2136Denied
      expr: max by (namespace, identity) (({__name__=~"rfc2136_(zone_failing_calls|identity_denied)",outcome="AccessDenied"}
        or last_over_time({__name__=~"rfc2136_(zone_failing_calls|identity_denied)",outcome="AccessDenied"}[3m]) unless
        on (namespace, zone) rfc2136_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
      for: 15m
      labels:
        severity: critical
      annotations:
        summary: 'The DNS server of {{ $labels.identity }} refuses its TSIG key or its updates: changes wait.'
        runbook_url: ALERTS_PAGE#dnsapirfc2136denied
    - alert: DnsapiRfc2136Unavailable
      expr: max by (namespace, identity) (({__name__=~"rfc2136_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome|SERVFAIL"}
        or last_over_time({__name__=~"rfc2136_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome|SERVFAIL"}[3m])
        unless on (namespace, zone) rfc2136_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        or sum by (namespace, identity) (rate(rfc2136_requests_total{outcome=~"Unavailable|UnknownOutcome|SERVFAIL"}[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) / sum by (namespace, identity) (rate(rfc2136_requests_total[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) > 0.25
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Many requests to the DNS server of {{ $labels.identity }} fail.
        runbook_url: ALERTS_PAGE#dnsapirfc2136unavailable
  - name: dnsapi.google
    rules:
    - alert: DnsapiGoogleAbsent
      expr: absent(leader_election_master_status{namespace="NAMESPACE",name="dnsapi-google"}) unless on () leader_election_master_status{namespace="",name="dnsapi-google"}
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: 'No pod of google in {{ $labels.namespace }} reports metrics: no change reaches Google Cloud DNS.'
        runbook_url: ALERTS_PAGE#dnsapigoogleabsent
    - alert: DnsapiGoogleThrottled
      expr: max by (namespace, identity) (({__name__=~"google_(zone_failing_calls|identity_denied)",outcome="Throttled"}
        or last_over_time({__name__=~"google_(zone_failing_calls|identity_denied)",outcome="Throttled"}[3m]) unless
        on (namespace, zone) google_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        or sum by (namespace, identity) (rate(google_api_calls_total{outcome="Throttled"}[10m]) and on (job, instance,
        namespace, pod) dnsapi_process_start_time_seconds) > 0.1
      for: 20m
      labels:
        severity: warning
      annotations:
        summary: 'Google Cloud DNS limits the requests of {{ $labels.identity }}: changes are late.'
        runbook_url: ALERTS_PAGE#dnsapigooglethrottled
    - alert: DnsapiGoogleDenied
      expr: max by (namespace, identity) (({__name__=~"google_(zone_failing_calls|identity_denied)",outcome="AccessDenied"}
        or last_over_time({__name__=~"google_(zone_failing_calls|identity_denied)",outcome="AccessDenied"}[3m]) unless
        on (namespace, zone) google_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
      for: 15m
      labels:
        severity: critical
      annotations:
        summary: Google Cloud DNS denies calls of {{ $labels.identity }}.
        runbook_url: ALERTS_PAGE#dnsapigoogledenied
    - alert: DnsapiGoogleUnavailable
      expr: max by (namespace, identity) (({__name__=~"google_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome"}
        or last_over_time({__name__=~"google_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome"}[3m])
        unless on (namespace, zone) google_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        or sum by (namespace, identity) (rate(google_api_calls_total{outcome=~"Unavailable|UnknownOutcome"}[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) / sum by (namespace, identity) (rate(google_api_calls_total[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) > 0.25
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Many calls of {{ $labels.identity }} get no response.
        runbook_url: ALERTS_PAGE#dnsapigoogleunavailable
  - name: dnsapi.azure
    rules:
    - alert: DnsapiAzureAbsent
      expr: absent(leader_election_master_status{namespace="NAMESPACE",name="dnsapi-azure"}) unless on () leader_election_master_status{namespace="",name="dnsapi-azure"}
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: 'No pod of azure in {{ $labels.namespace }} reports metrics: no change reaches Azure.'
        runbook_url: ALERTS_PAGE#dnsapiazureabsent
    - alert: DnsapiAzureThrottled
      expr: max by (namespace, identity) (({__name__=~"azure_(zone_failing_calls|identity_denied)",outcome="Throttled"}
        or last_over_time({__name__=~"azure_(zone_failing_calls|identity_denied)",outcome="Throttled"}[3m]) unless
        on (namespace, zone) azure_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        or sum by (namespace, identity) (rate(azure_api_calls_total{outcome="Throttled"}[10m]) and on (job, instance,
        namespace, pod) dnsapi_process_start_time_seconds) > 0.1
      for: 20m
      labels:
        severity: warning
      annotations:
        summary: 'Azure limits the requests of {{ $labels.identity }}: changes are late.'
        runbook_url: ALERTS_PAGE#dnsapiazurethrottled
    - alert: DnsapiAzureDenied
      expr: max by (namespace, identity) (({__name__=~"azure_(zone_failing_calls|identity_denied)",outcome="AccessDenied"}
        or last_over_time({__name__=~"azure_(zone_failing_calls|identity_denied)",outcome="AccessDenied"}[3m]) unless
        on (namespace, zone) azure_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
      for: 15m
      labels:
        severity: critical
      annotations:
        summary: Azure denies calls of {{ $labels.identity }}.
        runbook_url: ALERTS_PAGE#dnsapiazuredenied
    - alert: DnsapiAzureUnavailable
      expr: max by (namespace, identity) (({__name__=~"azure_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome"}
        or last_over_time({__name__=~"azure_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome"}[3m])
        unless on (namespace, zone) azure_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        or sum by (namespace, identity) (rate(azure_api_calls_total{outcome=~"Unavailable|UnknownOutcome"}[10m]) and
        on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) / sum by (namespace, identity) (rate(azure_api_calls_total[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) > 0.25
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Many calls of {{ $labels.identity }} get no response.
        runbook_url: ALERTS_PAGE#dnsapiazureunavailable
  - name: dnsapi.bridge
    rules:
    - alert: DnsapiBridgeAbsent
      expr: absent(leader_election_master_status{namespace="NAMESPACE",name="dnsapi-bridge-INSTANCE"}) unless on ()
        leader_election_master_status{namespace="",name="dnsapi-bridge-INSTANCE"}
      for: 5m
      labels:
        severity: critical
      annotations:
        summary: 'No pod of {{ $labels.name }} in {{ $labels.namespace }} reports metrics: no change reaches its provider.'
        runbook_url: ALERTS_PAGE#dnsapibridgeabsent
    - alert: DnsapiBridgeUnavailable
      expr: max by (namespace, identity) (({__name__=~"bridge_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome|BatchRefused"}
        or last_over_time({__name__=~"bridge_(zone_failing_calls|identity_denied)",outcome=~"Unavailable|UnknownOutcome|BatchRefused"}[3m])
        unless on (namespace, zone) bridge_zone_programmed == 1) and on (job, instance, namespace, pod) last_over_time(dnsapi_process_start_time_seconds[3m]))
        or sum by (namespace, identity) (rate(bridge_api_calls_total{outcome=~"Unavailable|UnknownOutcome|BatchRefused"}[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) / sum by (namespace, identity) (rate(bridge_api_calls_total[10m])
        and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds) > 0.25
      for: 15m
      labels:
        severity: warning
      annotations:
        summary: Calls to the webhook provider of {{ $labels.identity }} keep failing.
        runbook_url: ALERTS_PAGE#dnsapibridgeunavailable
    - alert: DnsapiBridgeZoneMissing
      expr: max by (namespace, identity) (bridge_unlisted_zones and on (job, instance, namespace, pod) dnsapi_process_start_time_seconds)
        > 0
      for: 1m
      labels:
        severity: critical
      annotations:
        summary: The webhook provider lists no records for a zone of {{ $labels.identity }}. If the zone was deleted,
          none of its names resolve. Run `kubectl dns check`, then create the zone and its witness again.
        runbook_url: ALERTS_PAGE#dnsapibridgezonemissing
  # End of providers.
  - name: dnsapi.webhook
    rules:
      - alert: DnsapiWebhookAbsent
        expr: |
          absent(dnsapi_webhook_certificate_days_left{namespace="NAMESPACE"})
            unless on () dnsapi_webhook_certificate_days_left{namespace=""}
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No pod of the webhook in {{ $labels.namespace }} reports metrics: nobody can create or change Zones and RecordSets."
          runbook_url: ALERTS_PAGE#dnsapiwebhookabsent
      - alert: DnsapiWebhookCertificateExpires
        expr: min by (namespace) (dnsapi_webhook_certificate_days_left) < 7
        for: 1h
        labels: {severity: critical}
        annotations:
          summary: "The webhook's certificate expires in {{ $value | humanize }} days and was not renewed."
          runbook_url: ALERTS_PAGE#dnsapiwebhookcertificateexpires
      - alert: DnsapiWebhookSlow
        # A new pod's first requests are slow. For the window, see DnsapiQueueSlow.
        expr: |
          histogram_quantile(0.99,
            sum by (namespace, le) (rate(dnsapi_webhook_review_duration_seconds_bucket[5m]))) > 0.25
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Admission requests take {{ $value | humanizeDuration }}."
          runbook_url: ALERTS_PAGE#dnsapiwebhookslow
  - name: dnsapi.sources
    rules:
      - alert: DnsapiSourcesAbsent
        expr: |
          absent(leader_election_master_status{namespace="NAMESPACE",name="dnsapi-sources"})
            unless on () leader_election_master_status{namespace="",name="dnsapi-sources"}
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No pod of the sources in {{ $labels.namespace }} reports metrics: records do not follow routes, Services and Ingresses."
          runbook_url: ALERTS_PAGE#dnsapisourcesabsent
      - alert: DnsapiSourcesHeld
        expr: sum by (namespace) (dnsapi_sources_held) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: >-
            {{ $value }} routes, Services or Ingresses keep their old records, because the new ones are unclear. Their
            Events say why, and what to do.
          runbook_url: ALERTS_PAGE#dnsapisourcesheld
      - alert: DnsapiLoadBalancerAddressMissing
        # DnsapiSourcesHeld counts these too, but one team's mistake can keep that alert firing for weeks.
        expr: sum by (namespace) (dnsapi_sources_findings{reason="KeptWithoutAddress"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: >-
            Records keep an address that their load balancer no longer reports, and that may now be somebody else's.
            Repair the load balancer's controller, or delete the RecordSets that the Events KeptWithoutAddress name,
            and with them the records.
          runbook_url: ALERTS_PAGE#dnsapiloadbalanceraddressmissing
  - name: dnsapi.acme
    rules:
      - alert: DnsapiAcmeSolverUnavailable
        # The API server asks for discovery every 30 seconds. Its own metrics are often not read in managed clusters.
        expr: |
          absent(rate(dnsapi_acme_requests_total{namespace=~"NAMESPACE|",action="Discovery"}[5m]) > 0)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The API server does not reach the ACME solver in NAMESPACE: certificates wait, and no namespace can finish deletion."
          runbook_url: ALERTS_PAGE#dnsapiacmesolverunavailable
      - alert: DnsapiAcmeAbsent
        expr: |
          absent(leader_election_master_status{namespace="NAMESPACE",name=~"dnsapi-(acme|sources)"})
            unless on () leader_election_master_status{namespace="",name=~"dnsapi-(acme|sources)"}
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No pod of the ACME controller in {{ $labels.namespace }} reports metrics: certificates wait."
          runbook_url: ALERTS_PAGE#dnsapiacmeabsent
