"""The Route 53 controller: makes Route 53 match the ledger, and reports the results.

It never reads the specs of claims and never decides who owns a name.
"""
