---
outcome: "PASSED"
commit: "5667df3e"
inputs: "049e27714beb6e89"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 1348
figures:
- "an adoption was killed after each of its 15 steps and handed back; Kamaji's objects\
  \ were unchanged each time"
- "an adoption, a hand-back (8 steps) and a confirmation finished despite a kill at\
  \ each step; the tenant's API responded after all 39 kills"
problems: []
