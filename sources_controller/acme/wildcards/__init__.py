"""Keeps the answers of a wildcard record while an ACME token exists below it.

A token at `_acme-challenge.shop` makes `shop` exist, so `*` no longer answers for `shop` or any name below it (RFC
4592, 3.3.1). So copies of the wildcard are published at `shop` and `*.shop` before the token, and removed after it.
"""
