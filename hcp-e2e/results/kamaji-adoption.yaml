---
outcome: "PASSED"
commit: "1e2be603"
inputs: "1b828cf00de29019"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 336
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 7 of 12798\
  \ requests failed on new connections and 1 of 2560 on long-lived ones; clients waited\
  \ at most 3031 ms"
problems: []
