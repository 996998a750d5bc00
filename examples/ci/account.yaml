# An account for pipelines that may try changes to DNS and make none: `kubectl dns plan` needs the right to write, and the
# policy below lets this account write in dry runs only.
#
# It also reads the Zones' ledgers and their lists of unmanaged records. Without these, a plan misses deleted and unmanaged
# records that keep a new one from its name. With them, a comment on a pull request can show the values of unmanaged records.
#
#   kubectl apply --filename examples/ci/account.yaml
#   kubectl create token dns-plan --namespace dns-platform --duration 24h
apiVersion: v1
kind: ServiceAccount
metadata: {namespace: dns-platform, name: dns-plan}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: dns-plan}
rules:
  - apiGroups: [dns.appthrust.io]
    resources: [zones, recordsets, zoneclasses]
    verbs: [get, list, create, update, delete]
  - apiGroups: [dns.appthrust.io]
    resources: [providers]     # their rules decide which types can share a name
    verbs: [get]
  - apiGroups: [dns.appthrust.io]
    resources: [zoneunits, zoneunitslices, zoneinventories]
    verbs: [get, list]
  - apiGroups: [""]
    resources: [namespaces]    # their labels decide what a new Zone admits
    verbs: [get, list]
  # The source objects, and what decides about their records. Add your other kinds, such as Istio's or Traefik's.
  - apiGroups: ["", networking.k8s.io, gateway.networking.k8s.io, externaldns.k8s.io]
    resources: [services, ingresses, httproutes, grpcroutes, tlsroutes, tcproutes, udproutes, dnsendpoints]
    verbs: [get, list, create, patch]
  - apiGroups: [gateway.networking.k8s.io, externaldns.k8s.io]
    resources: [gateways, listenersets, clusterdnsproviders, dnsproviders]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: dns-plan}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: dns-plan}
subjects: [{kind: ServiceAccount, namespace: dns-platform, name: dns-plan}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: dns-plan-tries-only}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: ["*"], apiVersions: ["*"], operations: [CREATE, UPDATE, DELETE], resources: ["*/*"]}
  matchConditions:
    - name: the-account
      expression: request.userInfo.username == 'system:serviceaccount:dns-platform:dns-plan'
  validations:
    - expression: has(request.dryRun) && request.dryRun
      message: This account only tries changes; it makes none.
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: dns-plan-tries-only}
spec:
  policyName: dns-plan-tries-only
  validationActions: [Deny]
