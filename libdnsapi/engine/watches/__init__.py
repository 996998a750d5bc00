"""The caches of a provider's process, and which keys a change in them enqueues.

Only this package knows the caches of all three controllers.
"""
