"""dnsapi's own rules about names and Zones. Pure.

A rule belongs here if two services must agree on it: the webhook or `kubectl dns plan` predicts what core or the
engine decides. A rule that only one service needs stays in its planner.
"""
