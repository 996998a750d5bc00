"""Stores the unmanaged records of the Zones that ask for it. Only people read them; they decide no write."""
