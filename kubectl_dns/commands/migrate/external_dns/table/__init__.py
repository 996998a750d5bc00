"""The table that says how each flag and variable of ExternalDNS is translated. It generates the reference page."""
