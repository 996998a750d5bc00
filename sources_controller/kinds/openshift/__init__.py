"""Routes of OpenShift."""
