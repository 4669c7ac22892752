---
outcome: "PASSED"
commit: "bfe864d4"
inputs: "2a393f2be4287514"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 46
figures:
- "RSA-2048 certificates took 0.53 times as long as openssl generating only the keys,\
  \ and 2.04 times as long as kubeadm"
- "ECDSA-P256 certificates took 0.35 times as long as openssl generating only the\
  \ keys (0.86 without openssl's startup time), and 0.65 times as long as kubeadm"
problems: []
