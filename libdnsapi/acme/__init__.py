"""Code that the controller for cert-manager's Challenges shares with the ACME solver."""
