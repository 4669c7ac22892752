---
outcome: "FAILED"
commit: "16862c40"
inputs: "1cd3f09e28b3695e"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 743
figures:
- "the tenants of the stopped instance were taken over within 12.5 s; the tenants\
  \ of the killed instance were taken over within 10.5 s; 204 deleted or edited objects\
  \ were each repaired with exactly one write"
- "during 456 reconciles of unchanged tenants, two library versions made 11 writes,\
  \ 0 of them to these tenants; 103 deleted or edited objects were each repaired with\
  \ exactly one write"
problems:
- "Failed: `maintain_twoVersions_doNotRevertEachOther`: Multiple Failures (1 failure)\
  \ -- failure 1 -- Expecting empty but was: [AuditedWrite[at=2027-01-02T02:27:24.926881Z,\
  \ agent=earlier, verb=update, object=tenantcontrolplanes/t2, part=status, dryRun=fals..."
