---
outcome: "PASSED"
commit: "38703329"
inputs: "c2d18b95826b745b"
date: "2027-01-03"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 1692
figures:
- "an adoption was killed after each of its 15 steps and handed back; Kamaji's objects\
  \ were unchanged each time"
- "an adoption, a hand-back (8 steps) and a confirmation finished despite a kill at\
  \ each step; the tenant's API responded after all 39 kills"
problems: []
