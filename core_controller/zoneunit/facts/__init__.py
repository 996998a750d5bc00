"""Pure parts of the snapshot: items with their places, the room in quotas, and the Zones that serve together."""
