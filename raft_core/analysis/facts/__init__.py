"""The facts about a world or a step that all other analyses, the lab and the commands share.

Read `reach` first, which says who can form a majority.
"""
