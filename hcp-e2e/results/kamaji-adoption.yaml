---
outcome: "FAILED"
commit: "170f9c44"
inputs: "ffce1369f5f764be"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 372
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 321 of 14766\
  \ requests failed on new connections and 4 of 2954 on long-lived ones (2 declined\
  \ and sent again); clients waited at most 5788 ms"
problems:
- "Failed: `recordedTenant_adoptedAndHandedBackUnderLoad_keepsServing`: [[NEW connection,\
  \ second 31.4: java.util.concurrent.TimeoutException, NEW connection, second 31.4:\
  \ java.util.concurrent.TimeoutException, NEW connection, second 31.4: java.util.concurrent.TimeoutExcep..."
