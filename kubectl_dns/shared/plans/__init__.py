"""What manifests would do to DNS: read from files, compared, sent as dry runs, and judged."""
