"""LTI 1.3 endpoints, and the pages shown during a launch."""
