"""The reading that comes with the scenarios of a lecture or homework."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from app.common.wire.course.assignments import KindName, Reading
from app.learning.lessons import Catalogue
from app.learning.lessons.path import reading_of


def assigned_readings(kind: KindName, options: Mapping[str, Any], catalogue: Catalogue) -> list[Reading]:
    """Return the readings of an assignment's scenarios, in their order. Unknown scenarios have none."""
    readings = {
        f"{lesson.id}/{scenario.id}": reading_of(lesson, scenario)
        for lesson in catalogue.working
        for scenario in lesson.scenarios
    }
    prefix = f"{options.get('lesson')}/"
    whole_lesson = [place for place in readings if place.startswith(prefix)]
    if kind == "homework":
        places = [f"{prefix}{each}" for each in options.get("scenarios") or ()] or whole_lesson
    elif kind == "lecture":
        first = [f"{prefix}{options['scenario']}"] if options.get("scenario") else whole_lesson[:1]
        places = [*first, *options.get("next_scenarios", ())]
    else:
        places = []
    return [reading for place in dict.fromkeys(places) if (reading := readings.get(place))]
