"""What the largest source objects cost the sources, and the other teams."""
