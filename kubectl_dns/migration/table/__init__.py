"""What becomes of each flag and variable of ExternalDNS. The reference page is generated from it."""
