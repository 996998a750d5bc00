"""The kinds of the Google Cloud DNS provider."""
