"""Predicts what the sources make of source objects, with their own rules and their default flags.

reading.py evaluates the objects, pipelines.py finds or assumes the pipelines, hosts.py plans each name until nothing
changes, and outcomes.py says what becomes of each request. Begin at `hosts.forecast`.
"""
