"""The Cloudflare provider: how Cloudflare writes DNS (`dialect`), its API calls (`service`), and its identities.

The engine (`libdnsapi.engine`) decides about ownership, the order of writes and the statuses.
"""
