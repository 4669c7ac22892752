---
outcome: "PASSED"
commit: "06296a0a"
inputs: "5b4c228e34c85dcb"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 97
figures:
- "RSA-2048 certificates took 0.36 times as long as openssl generating only the keys,\
  \ and 1.29 times as long as kubeadm"
- "ECDSA-P256 certificates took 0.19 times as long as openssl generating only the\
  \ keys (0.48 without openssl's startup time), and 0.44 times as long as kubeadm"
problems: []
