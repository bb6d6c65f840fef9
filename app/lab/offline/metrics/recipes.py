"""The commands that collect etcd's metrics. Error messages print them, and `make manual` copies them to the manual."""

from typing import Final

_NAMES: Final = (
    "up|process_start|grpc_server_handl|"
    "etcd_.*(_id|leader|heartbeat|proposals|quota|size_in_bytes|fsync|round_trip|sent_fail|receive_succ)"
)
"""The beginnings of the names in `scrapes.NAMES`, in a syntax that awk and Prometheus share."""

# The time is taken after the answer. A `date` without %N prints a letter there, and awk then reads whole seconds.
LOOP: Final = rf"""while sleep 1; do
  page=$(curl -fsS -m 2 http://MEMBER:2379/metrics && echo up 1) || page='up 0'
  echo "$page" | awk -v t="$(date +%s.%N)" '
    /^({_NAMES})/ &&
    !/_bucket/ && (!/^grpc/ || /"(Put|Txn)"/ && $2 > 0) {{printf "%s %.0f\n", $0, t * 1000}}'
done > m1.prom"""

# Unlike `query_range`, a range selector returns the times of the scrapes.
QUERY: Final = f"""curl -sSG http://PROMETHEUS:9090/api/v1/query -d time=END --data-urlencode 'query={{job="JOB",
  __name__=~"({_NAMES}).*",
  __name__!~".*_bucket", grpc_method=~"Put|Txn|"}}[10m]' > etcd.json"""

COLLECT: Final = f"""# Scrape each member into its own file for a minute or more, and import the files together:
{LOOP}

# Or ask Prometheus for the ten minutes before END, such as 2026-05-17T09:30:00Z:
{QUERY}"""
