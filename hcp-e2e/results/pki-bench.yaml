---
outcome: "PASSED"
commit: "a66070e7"
inputs: "494636c128ddd573"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 48
figures:
- "RSA-2048 certificates took 0.46 times as long as openssl generating only the keys,\
  \ and 1.76 times as long as kubeadm"
- "ECDSA-P256 certificates took 0.37 times as long as openssl generating only the\
  \ keys (0.97 without openssl's startup time), and 0.71 times as long as kubeadm"
problems: []
