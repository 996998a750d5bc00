"""Finds the flags and variables of ExternalDNS in Deployments, Helm values and HelmReleases."""
