"""The reading of rosters from the files that instructors have: CSV, Excel, web pages and pasted text.

Read `parser` first. `table_files` turns a file into the text that it parses, `columns` recognizes the columns, and
`people` matches the students of one list to those of another.
"""
