"""Offline pages: single HTML files that replay a run or show an imported log without a server.

Read `export` first: it takes a `recording`, has `render` compute its frames, and has `page` assemble the file.
`imported_log`, `service_log`, `history_page` and `worksheet` build other kinds of page.
"""

from app.lab.offline.export import LONGEST, page_of_room, page_of_trace

__all__ = ["LONGEST", "page_of_room", "page_of_trace"]
