"""The kinds and payloads of the Cloudflare provider."""
