"""The server's texts for the page Grade traces."""

from raft_core.phrase import Text, Texts


class UploadTexts(Texts):
    """The page's headings, its errors, and the reasons why a file is not used."""

    title = Text("Grade traces")
    in_short = Text("Grade the files that your students saved in the lab. You don't need a course for this.")

    too_large = Text("Refused: the file is larger than {size} MB.")
    no_room = Text("Refused: with this file, the upload would be larger than {size} MB.")
    bad_path = Text("Refused: the file can't be stored under this name, or another file has the same name.")
    not_a_trace = Text("This isn't a trace and doesn't contain one.")
    not_replayed = Text("replaying it takes too long for this page; orbital-raft grade has no time limit")
    no_worker = Text("the server was too busy to replay it; upload it again")
    grading_ignored = Text("{file} is ignored, and the lessons' own points apply: {reason}")

    unknown = Text("These files have been deleted from the server. Upload them again.")
    bad_part = Text("This part doesn't belong to a file that is being uploaded.")
    bad_type = Text("A file part must be sent as application/octet-stream.")
    incomplete = Text("Some files didn't finish uploading. Upload them again.")
    not_graded = Text("These files haven't been graded yet.")
    not_stored = Text("The server can't store the files: {reason}.")
    failed = Text("The server failed to grade these files. Its log has the details.")
    choose_first = Text("{says} Make your choice on the page first.")
    no_page = Text("These files have no such report or replay.")
    no_puzzle = Text("These files aren't being graded as a puzzle.")
    too_many_points = Text("An explanation can earn at most {maximum} points.")
    too_many_marks = Text("There are more marks than runs.")
    one_lesson = Text("Canvas and Moodle take one lesson at a time. Select scenarios from only one lesson.")
