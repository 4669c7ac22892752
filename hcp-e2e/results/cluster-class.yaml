---
outcome: "PASSED"
commit: "85efe91d"
inputs: "f1fe840f5fade489"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 292
figures:
- "the topology scaled the workers and upgraded 1.35.4 to 1.36.3, and a MachineHealthCheck\
  \ replaced a killed machine"
- "with policy Retain, the volume and the CAs stayed"
problems: []
