"""What `init` knows about each provider. The module of a provider has its name, and offers `SETUP`."""
