"""The Cloudflare provider: how Cloudflare writes DNS (`dialect`), its API calls (`service`), and its identities.

Deciding what is ours, what is written when and what is said of it is the engine's work (`libdnsapi.engine`).
"""
