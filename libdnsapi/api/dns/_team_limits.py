"""The limits of the comparison of a Zone's records with the patterns of its rules."""

MAX_TEAM_PATTERNS = 16
"""How many different patterns are compared. Each costs a match for every changed name."""
MAX_TEAM_NAMES = 50
"""How many unmanaged names a ZoneUnit reports. Core needs more than it shows, because some may be reserved."""
MAX_NAME_PATTERNS = 1000
"""How many of a Zone's patterns its ZoneUnit repeats. Admission allows no more."""
MAX_NAME_PATTERNS_LENGTH = 128 * 1024
"""How many characters these may have together. The further patterns spell out no name."""
