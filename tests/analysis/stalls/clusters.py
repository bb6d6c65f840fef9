"""Scripts that end in a stall, by its cause."""

THREE, FIVE = "cluster S1 S2 S3", "cluster S1 S2 S3 S4 S5"
LED = "timeout S1; run until leader = S1; client c1 put k 1; run until committed.k = 1; run 100ms"
STALLS = {
    "bridge": f"{FIVE} seed=4 pre_vote=on leader_stickiness=on; {LED}; isolate S5; cut S1-S3; cut S1-S4; run 2s",
    "majority down": f"{FIVE}; {LED}; crash S1; crash S2; pause S4; run 2s",
    "log behind": f"{THREE} timers=manual; server S1 term=2 log=1; server S2 term=2 log=1,2; "
    "server S3 term=2 log=1,2,2; crash S2; timeout S1; settle",
    "split votes": f"{THREE} election_timeout=200ms latency=10ms; run 2s",
    "slow network": f"{THREE} latency=400ms; run 3s",
    "deaf leader": f"{THREE}; {LED}; cut S2>S1; cut S3>S1; run 2s",
    "disks": f"{THREE}; {LED}; disk S2 hang; disk S3 full; run 2s",
    "joint": f"{THREE}; {LED}; add S4 as=learner; run 200ms; add S5 as=learner; run 200ms; crash S4; crash S5; "
    "reconfigure S1 S4 S5; run 2s",
    "variant": f"{THREE} variant=refuses_equal_logs; run 2s",
    "hub is behind": f"{FIVE} pre_vote=on; isolate S3; {LED}; crash S1; partition S2 | S4 | S5; "
    "heal S2-S3; heal S3-S4; heal S3-S5; run 2s",
    "leader's disk": f"{THREE}; {LED}; disk S1 hang; run 2s",
    "wiped": f"{THREE}; {LED}; crash S2; crash S3; wipe S2; wipe S3; restart S2; restart S3; run 2s",
    "leader crashed": f"{THREE}; {LED}; crash S1; run 20ms",
    "slow disks": f"{THREE}; disk S2 fsync=400ms; crash S3; run 3s",
    "held": f"{THREE} timers=manual network=manual; timeout S1; run 5ms; drop S1>S2",
    "loss": f"{THREE} loss=95%; run 2s",
}
