---
outcome: "FAILED"
commit: "7bbbfee3"
inputs: "79614f674929f82f"
date: "2026-12-31"
hardware: "2 cores, 24 GiB"
seconds: 9
figures: []
problems:
- "Failed: `tenant_ofAnUnprivilegedUser_runs`: Expecting empty but was: [\"26267 etcd\"\
  , \"26280 kube-apiserver\", \"26355 kube-scheduler\", \"26356 kube-controller-manager\"\
  ]"
