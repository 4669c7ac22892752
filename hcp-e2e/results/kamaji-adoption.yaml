---
outcome: "FAILED"
commit: "b0368d54"
inputs: "986c43784ca7f812"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 515
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 1793 of 14908\
  \ requests failed on new connections and 33 of 3600 on long-lived ones (2 declined\
  \ and sent again); clients waited at most 21295 ms"
problems:
- "Failed: `recordedTenant_adoptedAndHandedBackUnderLoad_keepsServing`: [[NEW connection,\
  \ second 55.3: java.util.concurrent.TimeoutException, NEW connection, second 55.4:\
  \ java.util.concurrent.TimeoutException, NEW connection, second 55.8: java.util.concurrent.TimeoutExcep..."
