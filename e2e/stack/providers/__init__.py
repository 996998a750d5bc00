"""Runs each provider on the local stack, for `make demo` and the end-to-end suite.

A provider's module has `TITLE`, its name in the demo's table, and `demonstrate(stack, kube, say)`. That function starts
the provider and runs its example. It returns the result, and lines that say how to look at the running provider.
"""
