"""What `explain` says about Ingresses, routes and other source objects."""
