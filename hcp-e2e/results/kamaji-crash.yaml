---
outcome: "PASSED"
commit: "48dfbf52"
inputs: "unknown"
date: "2026-12-26"
hardware: "2 cores, 24 GiB"
seconds: 0
figures:
- "killed after each of 15 steps and handed back: its objects were as recorded; killed at each step of an adoption, a hand-back (8 steps) and a confirmation, and finished; the API answered after all 39 kills"
problems: []
