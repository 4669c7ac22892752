---
outcome: "PASSED"
commit: "ba1feba8"
inputs: "1d85597cf4799cce"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 308
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 3 of 12115\
  \ requests failed on new connections and 0 of 2423 on long-lived ones; clients waited\
  \ at most 3029 ms"
problems: []
