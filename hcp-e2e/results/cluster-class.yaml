---
outcome: "PASSED"
commit: "8715c18f"
inputs: "c94b9422192ab716"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 406
figures:
- "the topology scaled the workers and upgraded 1.35.4 to 1.36.3, and a MachineHealthCheck\
  \ replaced a killed machine"
- "with policy Retain, the volume and the CAs stayed"
problems: []
