"""The vocabulary of statuses beside conditions: states, roles, and the causes of a wait with their messages.

A controller writes these words and the plugin reads them, so each has one row here. This package imports no model.
"""
