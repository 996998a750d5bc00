# Older format: stored values up to 0.3.0 have no `acme`.
# The same defaults as below `acme:` in the chart dnsapi. `helm upgrade --reuse-values` ignores new defaults there, and
# Helm installs a subchart whose condition has no value.
enabled: false
certManager:
  # Service account of cert-manager's controller, as namespace:name.
  serviceAccount: cert-manager:cert-manager
