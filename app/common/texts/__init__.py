"""The English texts of the server. `locales` has their translations.

Read `errors` first.
"""

from app.common.texts.errors import Errors, FieldValues, Legal, Locations
from app.common.texts.lti import Launches, PlatformProblems
from app.common.texts.pages import Pages
from app.common.texts.parts import ClassRoles, Parts
from app.common.texts.report import Report

__all__ = [
    "ClassRoles",
    "Errors",
    "FieldValues",
    "Launches",
    "Legal",
    "Locations",
    "Pages",
    "Parts",
    "PlatformProblems",
    "Report",
]
