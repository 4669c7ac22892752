---
outcome: "FAILED"
commit: "b4f67779"
inputs: "187a337781eb178a"
date: "2026-12-28"
hardware: "2 cores, 24 GiB"
seconds: 22
figures: []
problems:
- "Failed: `everyStepClass`: [begun record description] expected: 137 but was: 0"
- "Failed: `CrashStepsE2E`: [processes left behind by CrashStepsE2E] Expecting empty\
  \ but was: [\"16109 etcd\", \"16134 kube-apiserver\", \"16218 kube-scheduler\",\
  \ \"16221 kube-controller-manager\"]"
