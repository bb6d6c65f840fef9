"""The simulator: time, network, disks, clocks, clients, and the interventions that change them."""
