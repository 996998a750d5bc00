"""The kinds of the group externaldns.k8s.io that this project uses: pipelines and DNSEndpoints.

`pipeline_types` says which settings a pipeline takes, and `accounts` makes an identity of them.
"""
