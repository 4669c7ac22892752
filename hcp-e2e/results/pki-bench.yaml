---
outcome: "PASSED"
commit: "e35f5eee"
inputs: "eb5476663d5f2eb2"
date: "2027-01-06"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 50
figures:
- "RSA-2048 certificates took 0.52 times as long as openssl generating only the keys,\
  \ and 1.91 times as long as kubeadm"
- "ECDSA-P256 certificates took 0.39 times as long as openssl generating only the\
  \ keys (1.07 without openssl's startup time), and 0.74 times as long as kubeadm"
problems: []
