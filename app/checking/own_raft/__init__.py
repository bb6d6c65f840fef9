"""Testing of students' own Raft programs: processes, stages and failure reports. See docs/students/your-own-raft.md."""
