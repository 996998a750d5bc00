"""The rules by which source objects become RecordSets. The sources run them, and `kubectl dns` predicts with them.

kinds/ reads one kind of source each, objects/ is what they share, pipelines/ are DNSProviders and ClusterDNSProviders,
records/ makes RecordSets of a name's endpoints. templates/ evaluates Go's templates, and forecast/ runs all of these
for the plugin. Nothing here talks to the API server.
"""
