---
outcome: "PASSED"
commit: "376ec8c9"
inputs: "1341ddb6a3c9e9d4"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 76
figures:
- "RSA-2048 certificates took 0.46 times as long as openssl generating only the keys,\
  \ and 1.70 times as long as kubeadm"
- "ECDSA-P256 certificates took 0.24 times as long as openssl generating only the\
  \ keys (0.58 without openssl's startup time), and 0.48 times as long as kubeadm"
problems: []
