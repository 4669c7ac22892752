---
outcome: "PASSED"
commit: "b1cd9831"
inputs: "a59fdbf1c74eac1c"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 377
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 7 of 14204\
  \ requests failed on new connections and 3 of 2841 on long-lived ones (2 declined\
  \ and sent again); clients waited at most 3070 ms"
problems: []
