"""Creates RecordSets for Gateway routes, Services, Ingresses and DNSEndpoints, with the rights of a tenant.

The rules are in `libdnsapi.sources`. Here are the watches, timers and writes: reconciler.py evaluates one source
object and queues its names, records/ writes their RecordSets, and pipelines/ the statuses and objects of pipelines.
`python -m core_controller --controllers=sources` starts it.
"""
