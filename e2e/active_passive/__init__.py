"""Two real control planes, blue and green, that have the same Zones and replace each other."""
