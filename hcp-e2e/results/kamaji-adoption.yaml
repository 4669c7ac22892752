---
outcome: "FAILED"
commit: "cf25b96b"
inputs: "17f321de0af11317"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 466
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 315 of 18888\
  \ requests failed on new connections and 49 of 3778 on long-lived ones; clients\
  \ waited at most 4559 ms"
problems:
- "Failed: `recordedTenant_adoptedAndHandedBackUnderLoad_keepsServing`: [[NEW connection,\
  \ second 39.4: java.util.concurrent.TimeoutException, NEW connection, second 39.4:\
  \ java.util.concurrent.TimeoutException, NEW connection, second 39.4: java.util.concurrent.TimeoutExcep..."
