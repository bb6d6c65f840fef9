"""Simulated incidents for `on-call`: a cluster under load, a hidden fault, its symptoms and its treatments."""
