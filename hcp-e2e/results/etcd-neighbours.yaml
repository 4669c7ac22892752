---
outcome: "FAILED"
commit: "73298242"
inputs: "39614283c31ac24a"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 35
figures: []
problems:
- "Failed: `sixtyTenants_oneOfWhichWritesAllTheTime`: No value present"
- "Failed: `EtcdNeighboursE2E`: [processes left behind by EtcdNeighboursE2E] Expecting\
  \ empty but was: [\"12766 kube-apiserver\", \"12836 kube-scheduler\", \"12837 kube-controller-manager\"\
  , \"12917 kube-apiserver\", \"12985 kube-scheduler\", ..."
