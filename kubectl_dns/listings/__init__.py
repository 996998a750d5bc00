"""The lists of records and of Zones, for the terminal and the console."""
