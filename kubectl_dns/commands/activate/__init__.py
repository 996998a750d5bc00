"""`kubectl dns activate`: compares the Zones, lists what a switch would change, and follows it."""
