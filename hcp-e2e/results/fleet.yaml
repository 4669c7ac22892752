---
outcome: "FAILED"
commit: "e942df0f"
inputs: "f44e70d8b217ffb2"
date: "2026-12-30"
hardware: "2 cores, 24 GiB"
seconds: 355
figures:
- "the reported resource requests and pod counts of 6 tenants and 2 nodes were exact"
- "the HTML report listed the noisy tenant first"
problems:
- "Failed: `figures_agreeWithKernelAndLoad`: [memory of loud] Expecting actual: 3.42528E8\
  \ to be close to: 3.6222976E8 by less than 1.8111488E7 but difference was 1.970176E7.\
  \ (a difference of exactly 1.8111488E7 being considered valid)"
