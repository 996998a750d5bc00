"""The names that releases offered here. The engine itself is `libdnsapi.engine._zone`, and never imports them."""
