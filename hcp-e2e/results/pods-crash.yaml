---
outcome: "FAILED"
commit: "3d40e52f"
inputs: "d8473217aed7c110"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 134
figures: []
problems:
- "Failed: `everyStepClass`: [expose] expected: 137 but was: 0"
