"""The DNS-01 solver for cert-manager. It writes nothing: it reports whether a Challenge's record is live."""
