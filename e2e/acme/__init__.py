"""Certificates on a local stack: Pebble is the CA, and cert-manager is either played or its real controller."""
