"""What the controller for cert-manager's Challenges and the solver share."""
