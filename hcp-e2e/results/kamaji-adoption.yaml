---
outcome: "FAILED"
commit: "990d79ed"
inputs: "3e85f8a2f40d5a6f"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 425
figures:
- "after an adoption and a hand-back, all 18 objects of Kamaji were unchanged"
- "during the adoption, the hand-back and a second, confirmed adoption, 795 of 17026\
  \ requests failed on new connections and 40 of 3406 on long-lived ones (2 declined\
  \ and sent again); clients waited at most 16849 ms"
problems:
- "Failed: `recordedTenant_adoptedAndHandedBackUnderLoad_keepsServing`: [[NEW connection,\
  \ second 44.5: java.util.concurrent.TimeoutException, NEW connection, second 44.5:\
  \ java.util.concurrent.TimeoutException, NEW connection, second 44.6: java.util.concurrent.TimeoutExcep..."
