"""Looks at the installation itself: pods, leaders, providers, pipelines and delegations."""
