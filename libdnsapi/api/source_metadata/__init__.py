"""The labels and annotations that the sources write on their objects, and how others read them.

Core and the plugin recognise generated RecordSets by them. Clusters store them, so they never change.
"""
