"""Reads source objects, and predicts their RecordSets with the rules of the sources themselves."""
