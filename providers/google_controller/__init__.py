"""The Google Cloud DNS provider: how it writes DNS (`dialect`), its API calls (`service`), and its identities."""
