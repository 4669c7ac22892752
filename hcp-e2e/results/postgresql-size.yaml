---
outcome: "PASSED"
commit: "cef50c4b"
inputs: "unknown"
date: "2026-12-20"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "after 100,000 updates of a key 150 MiB, after as many again 152 MiB"
problems: []
