---
outcome: "PASSED"
commit: "a2e451c0"
inputs: "0249ccfac4f22800"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 351
figures:
- "the topology scaled the workers and upgraded 1.35.4 to 1.36.3, and a MachineHealthCheck\
  \ replaced a killed machine"
- "with policy Retain, the volume and the CAs stayed"
problems: []
