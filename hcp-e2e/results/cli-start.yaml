---
outcome: "PASSED"
commit: "6ec62086"
inputs: "58e2c2c5fa1d8128"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 38
figures:
- "`hcp get` takes 1.13 s, 17.0 times as long as `kubectl get`, and 4.2 s the first\
  \ time; `hcp --help` takes 0.38 s"
problems: []
