---
outcome: "FAILED"
commit: "32eaaaaa"
inputs: "cac4a34926e0e849"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 341
figures: []
problems:
- "Failed: `manifestChanges_appliedWithKubectl_areReportedInStatusAndEvents`: Condition\
  \ with Lambda expression in io.hcp.e2e.tenant.KubectlStoryE2E was not fulfilled\
  \ within 5 minutes."
