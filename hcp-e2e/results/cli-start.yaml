---
outcome: "PASSED"
commit: "29f42d36"
inputs: "c88c8ff4298e2ec8"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 68
figures:
- "`hcp get` takes 1.39 s, 17.5 times as long as `kubectl get`, and 6.5 s the first\
  \ time; `hcp --help` takes 0.45 s"
problems: []
