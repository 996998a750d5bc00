"""What a reason, a warning or an Event means, and who does what next.

The services, the plugin and the reference pages take these sentences from here, so that all say the same.
"""
