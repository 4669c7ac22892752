---
outcome: "FAILED"
commit: "b62605a9"
inputs: "79f6843b3e8caf34"
date: "2027-01-10"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 328
figures:
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems:
- "Failed: `figures_agreeWithKernelAndLoad`: [memory of loud] Expecting actual: 3.31177984E8\
  \ to be close to: 3.52075776E8 by less than 1.76037888E7 but difference was 2.0897792E7.\
  \ (a difference of exactly 1.76037888E7 being considered valid)"
