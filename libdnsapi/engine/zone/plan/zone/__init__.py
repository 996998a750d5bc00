"""Decides about the zone itself, and assembles the plan."""
