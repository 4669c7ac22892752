---
outcome: "PASSED"
commit: "9323c95e"
inputs: "e48773db4c9c92d6"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 475
figures:
- "the topology scaled the workers and upgraded 1.35.4 to 1.36.3, and a MachineHealthCheck\
  \ replaced a killed machine"
- "with policy Retain, the volume and the CAs stayed"
problems: []
