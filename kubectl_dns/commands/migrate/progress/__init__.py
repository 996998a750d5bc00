"""What a pipeline takes over from ExternalDNS: the parts of `migrate status` and `migrate remove-markers`."""
