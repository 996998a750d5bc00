"""Objects, and what ExternalDNS and the sources publish for them. README.md explains the rows."""
