# The format is described in docs/reference/course-plans.md. Days count from 1, without weekends. The points add up to 100.
title: The module in three weeks
assignments:
  - kind: lecture
    title: "Lecture 1: Why consensus is hard"
    day: 1
    points: 2
    options:
      lesson: why-consensus-is-hard
      scenario: the-runbook
      next_scenarios: []
      notes: |
        Ask students to play “Your first cluster” beforehand: it takes five minutes.
        Teach “Manual failover”, about 30 minutes with the votes. If time is left, go deeper with “Split brain”.
        Ask how the class would replace a failed primary, and come back to their answers when the acknowledged write is lost.
        Students should leave knowing that silence does not tell a crash from a slow network. FLP is in the homework.
        Point out that the course page lists the reading that follows each lecture and homework.
        Announce Invent Raft, which opens today. It works best before the rules are taught.
  - kind: homework
    title: "Homework 1: What consensus cannot promise"
    opens: 1
    day: 3
    points: 8
    late_per_day: 10
    options:
      lesson: why-consensus-is-hard
      scenarios: [you-are-the-network, the-adversary-loses]
  - kind: lecture
    title: "Lecture 2: Elections and replication"
    day: 3
    points: 2
    options:
      lesson: the-raft-algorithm
      scenario: an-election
      next_scenarios: [the-raft-algorithm/the-path-of-one-write]
      notes: |
        Teach “Leader election”, then “Log replication: the path of one write”, about 20 minutes each.
        Before each vote, let neighbours agree on a prediction. Ask why two majorities must share a server.
        Students should leave able to say when an entry is committed, and when the followers learn of it. Announce the project, which opens today.
  - kind: homework
    title: Invent Raft
    opens: 1
    day: 5
    points: 8
    late_per_day: 10
    options:
      lesson: invent-raft
      scenarios: [the-ok, the-vote, the-crash, the-old-leader, whose-log, the-repair-of-logs, the-older-entry, the-read, the-change]
  - kind: puzzle
    title: "Puzzle 1: Two leaders at once"
    opens: 3
    day: 4
    points: 3
    late_per_day: 10
    options:
      ready: two_leaders
  - kind: lecture
    title: "Lecture 3: Who may lead"
    day: 6
    points: 2
    options:
      lesson: the-raft-algorithm
      scenario: the-election-restriction
      next_scenarios: [capstone/the-careless-voter]
      notes: |
        Teach “The election restriction”, then “The careless voter” from the capstone, about 20 minutes each. “Log repair” is in the homework.
        Students have met this rule in round 5 of Invent Raft: ask which repairs they tried first.
        Expect the belief that the longest log wins. Pose a “Who can win” problem to see whether it is gone.
        For the careless voter, hand over control, and let a student break the cluster. Announce the practice set, which opens today.
  - kind: lecture
    title: "Lecture 4: Why Raft is safe"
    day: 8
    points: 2
    options:
      lesson: the-raft-algorithm
      scenario: only-your-own-term
      next_scenarios: []
      notes: |
        Teach “Figure 8”, with both endings. If time is left, add “The five safety properties” from Going deeper.
        Expect the belief that an entry on a majority is committed. Let the class vote before you show either ending.
        Look at Understanding beforehand, and put the most common misconception on the projector.
  - kind: homework
    title: "Homework 2: The Raft algorithm"
    opens: 3
    day: 7
    points: 8
    late_per_day: 10
    options:
      lesson: the-raft-algorithm
      scenarios: [log-repair, a-leader-that-does-not-know]
  - kind: puzzle
    title: "Puzzle 2: On a majority, and still overwritten"
    opens: 8
    day: 10
    points: 3
    late_per_day: 10
    hours: 0.75
    options:
      ready: majority_overwritten
  - kind: lecture
    title: "Lecture 5: Membership and snapshots"
    day: 11
    points: 2
    options:
      lesson: raft-in-practice
      scenario: one-server-at-a-time
      next_scenarios: [raft-in-practice/compaction]
      notes: |
        Teach “Membership changes” and “Log compaction and snapshots”, about 20 minutes each.
        For each, ask first what the simplest solution would be, and how it could fail.
        Students should leave knowing when a new configuration takes effect, and what a snapshot replaces. Read-index and leases are in the homework.
  - kind: practice
    title: "Practice: Elections, commits and partitions"
    opens: 6
    day: 9
    points: 10
    options:
      exercises:
        - {type: who-can-win, level: 2}
        - {type: commit-index, level: 2}
        - {type: trace-a-write, level: 1}
        - {type: after-the-partition, level: 2}
        - {type: is-it-linearizable, level: 1}
  - kind: lecture
    title: "Lecture 6: Running a cluster"
    day: 13
    points: 2
    options:
      lesson: raft-in-practice
      scenario: dials-no-rest
      next_scenarios: [raft-in-practice/what-another-server-buys]
      notes: |
        Teach “Metrics: frequent elections” and “Cluster size”, about 20 minutes each. If time is left, go deeper with “PreVote and CheckQuorum”.
        Let the class name a cause from the metrics alone before anybody proposes a treatment.
        End by asking how many servers the class would buy, and why.
  - kind: homework
    title: "Homework 3: Raft in practice"
    opens: 11
    day: 13
    points: 8
    late_per_day: 10
    options:
      lesson: raft-in-practice
      scenarios: [reading-without-the-log, dials-slow-and-stable]
  - kind: quiz
    title: Final quiz
    opens: 15
    day: 15
    points: 15
    options:
      exercises:
        - {type: trace-a-write, level: 1}
        - {type: catch-up, level: 1}
        - {type: commit-index, level: 2, count: 2}
        - {type: after-the-partition, level: 2}
        - {type: is-it-linearizable, level: 1}
        - {type: choose-a-read, level: 1}
        - {type: on-call, level: 1}
  - kind: project
    title: "Project 1: Elect a leader"
    opens: 3
    day: 6
    points: 10
    hours: 4
    late_per_day: 10
    options:
      stages: [talk, election]
  - kind: project
    title: "Project 2: Replicate the log"
    opens: 6
    day: 11
    points: 15
    hours: 6
    late_per_day: 10
    options:
      stages: [replication]
