"""Zones that follow another, judged by Unbound and BIND below a private root: `make followers`."""
