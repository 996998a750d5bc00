"""The names that releases offered here. The engine itself is `libdnsapi.engine._zone`, and never imports them."""

from libdnsapi.engine.zoneunit._old_members import add_old_members

add_old_members()
