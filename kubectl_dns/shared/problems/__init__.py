"""The one list of what somebody asked for and DNS does not give. Whatever says that all is well reads it."""
