"""Parts of specs and statuses that several kinds share, one subject in each file.

Core copies most of them between a claim and its ledger, so both must have the same model.
"""
