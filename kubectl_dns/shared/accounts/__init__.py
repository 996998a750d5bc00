"""The objects that give dnsapi access to each provider's account, for `init` and `migrate`. Pure."""
