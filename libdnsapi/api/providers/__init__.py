"""The identities and payloads of the built-in providers, one folder for each.

They are here because the webhook, the sources and the plugin read them, and cannot import a provider's controller.
"""
