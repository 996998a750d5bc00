"""Warnings about a Zone or RecordSet that is valid, but probably not what its author means.

The webhook, the status and `kubectl dns plan` show the same texts. A warning refuses nothing.
"""
