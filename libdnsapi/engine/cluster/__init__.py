"""What several of the engine's controllers read from the cluster, or write to it: Secrets, parameters and statuses.

It is here because the controllers must not import each other.
"""
