"""Predicts what the sources make of source objects, with their own rules and their default flags.

reading.py evaluates the objects, pipelines.py finds or assumes the pipelines, hosts.py plans each name until nothing
changes, outcomes.py says what becomes of each request, and choices.py whether that is on purpose. Begin at
`hosts.forecast`.
"""
