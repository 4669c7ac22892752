---
outcome: "PASSED"
commit: "676ed2dc"
inputs: "5c7653d3d92d9d0d"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 335
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 6 of 13101\
  \ requests failed on new connections and 1 of 2621 on long-lived ones (1 declined\
  \ and sent again); clients waited at most 3034 ms"
problems: []
