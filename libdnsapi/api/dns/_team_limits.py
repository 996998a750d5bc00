"""The limits of the comparison of a Zone's records with the placeholders in its rules."""

MAX_TEAM_PATTERNS = 16
"""How many different patterns are compared. Each costs a match for every changed name."""
MAX_TEAM_NAMES = 50
"""How many unmanaged names a ZoneUnit reports. Core needs more than it shows, because some may be reserved."""
