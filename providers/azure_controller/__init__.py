"""Azure DNS and Azure Private DNS: how they write DNS (`dialect`), their calls (`service`), and identities.

The engine (`libdnsapi.engine`) decides which records are ours, when they are written, and what the status says.
"""
