# The format is described in docs/reference/course-plans.md. Days count from 1, without weekends. The points add up to 100.
title: The essentials in one week
assignments:
  - kind: lecture
    title: "Lecture 1: Elections and replication"
    day: 1
    points: 5
    options:
      lesson: why-consensus-is-hard
      scenario: the-runbook
      next_scenarios: [the-raft-algorithm/an-election, the-raft-algorithm/the-path-of-one-write]
      notes: |
        Show the problem with “Manual failover”, in 10 minutes.
        Then teach “Leader election” and “Log replication”, about 20 minutes each.
        Students should leave able to say when an entry is committed. Announce the project and Invent Raft, which open today.
        Point out that the course page lists the reading that follows each lecture and homework.
  - kind: homework
    title: "Invent Raft: The two rules of Lecture 2"
    opens: 1
    day: 2
    points: 10
    late_per_day: 10
    options:
      lesson: invent-raft
      scenarios: [whose-log, the-older-entry]
  - kind: lecture
    title: "Lecture 2: Why Raft is safe"
    day: 3
    points: 5
    options:
      lesson: the-raft-algorithm
      scenario: the-election-restriction
      next_scenarios: [the-raft-algorithm/only-your-own-term]
      notes: |
        Teach “The election restriction”, then “Figure 8”, about 25 minutes each.
        Expect two beliefs: that the longest log wins, and that an entry on a majority is committed.
        Let the class vote before you show either ending of Figure 8.
  - kind: homework
    title: "Homework: Log repair and partitions"
    opens: 1
    day: 3
    points: 20
    late_per_day: 10
    options:
      lesson: the-raft-algorithm
      scenarios: [log-repair, a-leader-that-does-not-know]
  - kind: puzzle
    title: "Puzzle: Two leaders at once"
    opens: 3
    day: 4
    points: 5
    late_per_day: 10
    options:
      ready: two_leaders
  - kind: practice
    title: "Practice: Elections, commits and partitions"
    opens: 3
    day: 4
    points: 15
    options:
      exercises:
        - {type: who-can-win, level: 2}
        - {type: commit-index, level: 2}
        - {type: after-the-partition, level: 1}
  - kind: quiz
    title: Quiz
    opens: 5
    day: 5
    points: 20
    options:
      exercises:
        - {type: catch-up, level: 1, count: 2}
        - {type: commit-index, level: 2, count: 2}
        - {type: after-the-partition, level: 1}
  - kind: project
    title: "Project: Elect a leader"
    opens: 1
    day: 5
    points: 20
    hours: 4
    late_per_day: 10
    options:
      stages: [talk, election]
