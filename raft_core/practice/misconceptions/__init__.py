"""The wrong rules that students follow, by topic. Several problem types can share one."""
