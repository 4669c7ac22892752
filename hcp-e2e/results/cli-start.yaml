---
outcome: "PASSED"
commit: "be7bc98a"
inputs: "a6bf3f9c57710391"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 41
figures:
- "`hcp get` takes 1.24 s, 17.4 times as long as `kubectl get`, and 5.5 s the first\
  \ time; `hcp --help` takes 0.38 s"
problems: []
