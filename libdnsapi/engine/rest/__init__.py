"""Parts for providers with a JSON API over HTTP and bearer tokens."""
