---
outcome: "PASSED"
commit: "f7683c96"
inputs: "f460ccd65a0dc801"
date: "2027-01-05"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 41
figures:
- "RSA-2048 certificates took 0.45 times as long as openssl generating only the keys,\
  \ and 2.25 times as long as kubeadm"
- "ECDSA-P256 certificates took 0.35 times as long as openssl generating only the\
  \ keys (0.87 without openssl's startup time), and 0.68 times as long as kubeadm"
problems: []
