---
outcome: "FAILED"
commit: "6eec77e7"
inputs: "c117a31fc6b28740"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 1157
figures:
- "the isolation suite passed with 94 attempts"
problems:
- "Failed: `managedEtcd_faultsAndARestore_loseNoAcknowledgedWrite`: Lambda expression\
  \ in io.hcp.e2e.sharedetcd.ManagedEtcdE2E expected the predicate to return true\
  \ but it returned false for input of \"[\\\"5050531f-e89c-4001-919d-55a13cca735f\\\
  \",\\\"f792529b-2b46-402a-81d1-..."
