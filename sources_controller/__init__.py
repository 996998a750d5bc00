"""Creates RecordSets for Gateway routes, Services, Ingresses and DNSEndpoints, with the rights of a tenant.

kinds/ reads one kind of source each, objects/ is what they share, records/ makes RecordSets of a name's endpoints,
pipelines/ are DNSProviders and ClusterDNSProviders. reconciler.py evaluates one source object and queues its names.
`python -m core_controller --controllers=sources` starts it.
"""
