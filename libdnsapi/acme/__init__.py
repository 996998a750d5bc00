"""Decides where the TXT record of a cert-manager Challenge belongs.

The sources' controller for Challenges and the webhook's ACME solver must find the same RecordSet, so both use it.
"""
