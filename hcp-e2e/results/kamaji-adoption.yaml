---
outcome: "FAILED"
commit: "e942df0f"
inputs: "986c43784ca7f812"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 506
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 4331 of 17838\
  \ requests failed on new connections and 11 of 3730 on long-lived ones (4 declined\
  \ and sent again); clients waited at most 38296 ms"
problems:
- "Failed: `recordedTenant_adoptedAndHandedBackUnderLoad_keepsServing`: [[NEW connection,\
  \ second 52.2: java.util.concurrent.TimeoutException, NEW connection, second 52.4:\
  \ java.util.concurrent.TimeoutException, NEW connection, second 52.4: java.util.concurrent.TimeoutExcep..."
