"""Translates an installation of ExternalDNS into a pipeline, chart values and a report."""
