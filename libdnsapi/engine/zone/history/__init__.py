"""Keeps the history of each zone. No decision about DNS depends on it, and no write to the provider waits for it.

`recorder` hears of each batch and adds it to the zone's `journal` in memory. `writer` stores journals as `pages`.
"""
