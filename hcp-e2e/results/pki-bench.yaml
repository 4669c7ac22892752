---
outcome: "PASSED"
commit: "4a87308a"
inputs: "77353c97011ec0a4"
date: "2027-01-08"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 47
figures:
- "RSA-2048 certificates took 0.43 times as long as openssl generating only the keys,\
  \ and 1.76 times as long as kubeadm"
- "ECDSA-P256 certificates took 0.27 times as long as openssl generating only the\
  \ keys (0.73 without openssl's startup time), and 0.51 times as long as kubeadm"
problems: []
