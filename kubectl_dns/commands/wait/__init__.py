"""`kubectl dns wait`. Each poll turns what the user has named into rows; begin at `survey.Survey`."""
