"""Decides a ledger's role among clusters that replace each other, and keeps the receipts for a rebuilt cluster.

`roles` is the place to begin. What the Zone's status says about them is in `plan.zone`.
"""
