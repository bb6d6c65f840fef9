"""Workbooks and national encodings become the text that the reader of rosters takes."""

import io

import pytest
from openpyxl import Workbook

from app.common.archives import read_archive, write_archive
from app.teaching.roster_files.table_files import TableFileError, UnknownEncodingError, read_table_file

NAMES = [
    ("cp1252", "José Núñez,Zoë Müller,Søren Ågren"),
    ("cp1250", "Łukasz Wiśniewski,Michał Dąbrowski,Żaneta Król"),
    ("cp1257", "Jānis Bērziņš,Līga Kalniņa,Mārtiņš Ozoliņš"),
    ("cp1254", "Ayşe Yılmaz,Çağla Şahin,İbrahim Doğan"),  # noqa: RUF001
    ("cp1251", "Иванов Иван,Петрова Анна,Сидоров Олег"),
    ("koi8-r", "Иванов Иван,Петрова Анна,Сидоров Олег"),
    ("cp1253", "Γιώργος Παπαδόπουλος,Μαρία Νικολάου,Ελένη Γεωργίου"),
    ("gb18030", "王小明,李华,张伟,刘洋,陈静,杨帆"),
    ("big5", "陳怡君,張雅婷,林志豪"),
    ("cp950", "陳恒毅,張雅婷,林碁豪"),
    ("big5hkscs", "陳怡君,張雅婷,林志豪,李堃"),
    ("euc-jp", "山田太郎,佐藤花子,高橋さくら"),
    ("cp866", "Иванов Иван,Петрова Анна,Сидоров Олег"),
    ("cp850", "José Núñez,Jörg Müller,Hélène Lefèvre"),
    ("cp932", "山田太郎,佐藤花子,高橋さくら"),
    ("cp949", "김민준,이서연,박지훈"),
    ("cp1255", "דוד כהן,שרה לוי,משה מזרחי"),
    ("cp1256", "محمد أحمد,فاطمة علي,خالد حسن"),
]


def saved(workbook):
    workbook.save(content := io.BytesIO())
    return content.getvalue()


def roster():
    workbook = Workbook()
    for row in (("Name", "ID"), (), ("Lovelace, Ada", 4100), ("Ben Stone", 202700000001.0)):
        workbook.active.append(row)
    workbook.active["B3"].number_format = "0000000"
    return workbook


def with_sheet(change):
    files = read_archive(saved(roster()), 10**6, 100)
    return write_archive(files | {"xl/worksheets/sheet1.xml": change(files["xl/worksheets/sheet1.xml"])})


@pytest.mark.parametrize(("encoding", "accented"), NAMES)
def test_text_that_is_not_unicode_is_refused_with_the_right_spelling_among_its_readings(encoding, accented):
    names = accented.split(",")
    text = "Name,Email\n" + "".join(f"{name},st{at}@example.edu\n" for at, name in enumerate(names))
    with pytest.raises(UnknownEncodingError, match="isn't UTF-8") as refused:
        read_table_file(text.encode(encoding))
    right = next(name for name, spelled in refused.value.readings.items() if {*spelled.split(", ")} <= {*names})
    assert read_table_file(text.encode(encoding), right).text == text


def test_readings_include_the_name_that_tells_two_encodings_apart():
    with pytest.raises(UnknownEncodingError) as refused:
        read_table_file("Name\nAyşe\nJörg\nKäthe\nGünther\n".encode("cp1254"))
    readings = refused.value.readings
    assert len(set(readings.values())) == len(readings)
    assert readings["cp1254"] == "Jörg, Käthe, Günther, Ayşe"


def test_an_encoding_applies_only_to_text_that_is_not_unicode_and_has_to_fit():
    assert read_table_file("Name\nZoë\n".encode(), "cp1251").text == "Name\nZoë\n"
    with pytest.raises(UnknownEncodingError):
        read_table_file("Name\nZoë\n".encode("cp1252"), "gbk")


def test_ids_in_a_workbook_are_as_excel_shows_them():
    table = read_table_file(saved(roster()))
    assert table.text.splitlines() == ["Name,ID", "", '"Lovelace, Ada",0004100', "Ben Stone,202700000001"]


def test_cover_sheet_and_hidden_sheets_are_passed_over():
    workbook = roster()
    workbook.create_sheet("Cover", 0).append(["CS 452"])
    workbook.create_sheet("Last year", 0).append(["Name"])
    workbook["Last year"].sheet_state, workbook.active = "hidden", 1
    table = read_table_file(saved(workbook))
    assert (table.sheet, "Ben Stone" in table.text) == ("Sheet", True)


@pytest.mark.parametrize("row", [b'ht="12.8">', b'hidden="1">', b'><c r="A1048576" s="0"/>'])
@pytest.mark.slow
def test_formatted_empty_last_row_is_ignored(row):
    last = b'<row r="1048576" ' + row + b"</row></sheetData>"
    formatted = with_sheet(lambda sheet: sheet.replace(b"</sheetData>", last))
    assert read_table_file(formatted) == read_table_file(with_sheet(lambda sheet: sheet))


@pytest.mark.parametrize(
    "change",
    [lambda sheet: sheet + b" " * 17_000_000, lambda sheet: sheet.replace(b'<row r="4"', b'<row r="99999999"')],
    ids=["bytes", "rows"],
)
@pytest.mark.slow
def test_small_workbook_that_unpacks_to_a_huge_one_is_refused(change):
    with pytest.raises(TableFileError, match="too large"):
        read_table_file(with_sheet(change))


@pytest.mark.parametrize(
    "content",
    [
        with_sheet(lambda sheet: b'<!DOCTYPE worksheet [<!ENTITY a "b">]>' + sheet),
        with_sheet(lambda sheet: sheet[:-30]),
        write_archive({"word/document.xml": b""}),
        b"PK\x03\x04",
        b"\xd0\xcf\x11\xe0\0\0",
    ],
    ids=["entities", "cut off", "document", "damaged", "xls"],
)
def test_other_files_are_refused_with_advice(content):
    with pytest.raises(TableFileError, match="or as CSV"):
        read_table_file(content)


@pytest.mark.parametrize(
    ("number_format", "shown"),
    [
        ('"S"000000', "S004100"),
        (r"000\-000", "004-100"),
        ("0-00", "41-00"),
        ('"u"General', "u4100"),
        ("0.00E+00", "4100"),
    ],
)
def test_number_format_is_applied_to_an_id(number_format, shown):
    workbook = roster()
    workbook.active["B3"].number_format = number_format
    assert f'Ada",{shown}\n' in read_table_file(saved(workbook)).text


def test_sheets_with_different_columns_are_not_read_together():
    workbook = roster()
    workbook.create_sheet("Other").append(["ID", "Name"])
    assert read_table_file(saved(workbook), sheets=["Other"]).text == "ID,Name\n"
    with pytest.raises(TableFileError, match="different columns"):
        read_table_file(saved(workbook), sheets=["Sheet", "Other"])


def test_html_table_keeps_its_columns_and_loses_its_tags():
    page = b"<table><tr><th colspan=2>Name<th>ID<tr><td><b>Zo&euml;</b><br>New<td><td>S1</table><p>Printed today"
    assert read_table_file(page).text == "Name,,ID\nZoë New,,S1\n"
    with pytest.raises(TableFileError, match="HTML or XML"):
        read_table_file(b'<?xml version="1.0"?><Workbook><Table><Row><Cell>Name</Cell></Row></Table></Workbook>')
