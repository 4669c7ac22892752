---
outcome: "FAILED"
commit: "a22f1e8f"
inputs: "c21cd6557855b18a"
date: "2027-01-04"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 221
figures:
- "adding a node took 1.4 s"
- "a Service was reachable by DNS name, ClusterIP, NodePort and LoadBalancer"
- "a disconnected node became NotReady after 44 s, and Ready 0 s after reconnecting"
- "a frozen node became NotReady after 51 s, and Ready 11 s after thawing"
problems:
- "Failed: `killed_started_comesBack`: [cgroups from before the power-off] Expecting\
  \ [\"/sys/fs/cgroup/unified/hcpu-2/kubepods/besteffort/pod4320e2b4-6f4e-433b-aee2-11d32d770a15/f5b4f9ba0279a3f3e78ea98412a26c8fa345591025a1da726a8cd1cfa67327..."
