---
outcome: "FAILED"
commit: "c609d596"
inputs: "76d8b34dd568e399"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 471
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 3041 of 16791\
  \ requests failed on new connections and 103 of 3370 on long-lived ones (18 declined\
  \ and sent again); clients waited at most 12212 ms"
problems:
- "Failed: `recordedTenant_adoptedAndHandedBackUnderLoad_keepsServing`: [[NEW connection,\
  \ second 45.7: java.util.concurrent.TimeoutException, NEW connection, second 45.8:\
  \ java.util.concurrent.TimeoutException, NEW connection, second 45.9: java.util.concurrent.TimeoutExcep..."
