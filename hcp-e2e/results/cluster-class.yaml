---
outcome: "PASSED"
commit: "ff34dad0"
inputs: "740c9bc714e14bf2"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 774
figures:
- "the topology scaled the workers and upgraded 1.35.4 to 1.36.3, and a MachineHealthCheck\
  \ replaced a killed machine"
- "with policy Retain, the volume and the CAs stayed"
problems: []
