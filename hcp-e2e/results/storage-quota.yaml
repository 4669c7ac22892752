---
outcome: "FAILED"
commit: "3c421729"
inputs: "bd4852a98db2439c"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 159
figures: []
problems:
- "Failed: `quota_reached_rejectsOnlyCreations`: exit code 1: error: failed to create\
  \ configmap: configmaps \"one-more\" is forbidden: ValidatingAdmissionPolicy 'storage-quota.hcp.io'\
  \ with binding 'storage-quota.hcp.io' denied request: exceeded quota:..."
