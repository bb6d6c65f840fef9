"""The build of the static site.

Read `folder` first: it writes the site. `pages` renders what the lab's routes would answer, with their `assets` and the
`recordings` that play while Python loads. `runtime` packs Python, with the `packages` that it downloads, the scripts in
`browser`, and `bytecode`, which runs under Pyodide with its `compiler`. `background` keeps a server's copy current.
"""
