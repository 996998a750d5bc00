"""The objects that ask for a name before a RecordSet does: Ingresses, routes, Services, Certificates and others."""
