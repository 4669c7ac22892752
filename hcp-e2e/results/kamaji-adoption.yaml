---
outcome: "PASSED"
commit: "b4f723d4"
inputs: "de064503f3a28619"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 324
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 3 of 12355\
  \ requests failed on new connections and 2 of 2471 on long-lived ones; clients waited\
  \ at most 3036 ms"
problems: []
