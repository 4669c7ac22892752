---
outcome: "PASSED"
commit: "7378dc1a"
inputs: "51d4c4646d8948cb"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 872
figures:
- "20 tenants in 2 namespaces were ready at new addresses 284 s after one `recover`\
  \ command; their old kubeconfigs read all 500 acknowledged objects; a deleted tenant\
  \ was skipped; a second run changed nothing"
problems: []
