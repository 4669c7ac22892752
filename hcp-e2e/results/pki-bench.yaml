---
outcome: "PASSED"
commit: "d15b1825"
inputs: "4a1526b6cc53b29f"
date: "2027-01-04"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 46
figures:
- "RSA-2048 certificates took 0.55 times as long as openssl generating only the keys,\
  \ and 2.22 times as long as kubeadm"
- "ECDSA-P256 certificates took 0.37 times as long as openssl generating only the\
  \ keys (1.00 without openssl's startup time), and 0.71 times as long as kubeadm"
problems: []
