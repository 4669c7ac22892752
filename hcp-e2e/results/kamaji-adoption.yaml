---
outcome: "PASSED"
commit: "944ba0aa"
inputs: "eeae1643d665b7ec"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 348
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 3 of 13250\
  \ requests failed on new connections and 2 of 2650 on long-lived ones (1 declined\
  \ and sent again); clients waited at most 3201 ms"
problems: []
