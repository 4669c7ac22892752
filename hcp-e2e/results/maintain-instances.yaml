---
outcome: "FAILED"
commit: "ff13c565"
inputs: "a6afeb3ccdb5cb39"
date: "2026-12-29"
hardware: "2 cores, 24 GiB"
seconds: 479
figures:
- "the tenants of the stopped instance were taken over within 9.0 s; the tenants of\
  \ the killed instance were taken over within 10.4 s; 201 deleted or edited objects\
  \ were each repaired with exactly one write"
problems:
- "Failed: `maintain_twoVersions_doNotRevertEachOther`: Expecting empty but was: [AuditedWrite[at=2026-12-29T22:26:05.841475Z,\
  \ agent=earlier, verb=update, object=tenantcontrolplanes/t9, part=status, dryRun=false],\
  \ AuditedWrite[at=2026-12-29T22:26:07.602750..."
