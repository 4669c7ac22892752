---
outcome: "PASSED"
commit: "5973385d"
inputs: "bec322d65ddcd715"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 111
figures:
- "deleting a tenant took 0.84 times as long as killing its pods"
problems: []
