"""What managed pipelines need to know about each provider: its identity, and how zones are found."""
