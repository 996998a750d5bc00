"""IngressRoutes of Traefik."""
