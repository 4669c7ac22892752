---
outcome: "FAILED"
commit: "e30faae6"
inputs: "c3fbd77e5c2e9cd1"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 435
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 115 of 17475\
  \ requests failed on new connections and 4 of 3496 on long-lived ones (1 declined\
  \ and sent again); clients waited at most 3963 ms"
problems:
- "Failed: `recordedTenant_adoptedAndHandedBackUnderLoad_keepsServing`: [[NEW connection,\
  \ second 47.3: java.util.concurrent.TimeoutException, NEW connection, second 47.3:\
  \ java.util.concurrent.TimeoutException, NEW connection, second 47.4: java.util.concurrent.TimeoutExcep..."
