---
outcome: "PASSED"
commit: "2b89235f"
inputs: "8e98d9ab5671f02f"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 44
figures:
- "`hcp get` takes 1.37 s, 18.1 times as long as `kubectl get`, and 4.7 s the first\
  \ time; `hcp --help` takes 0.38 s"
problems: []
