---
outcome: "MISSED_GOAL"
commit: "d3961de0"
inputs: "2af20585f4dc859a"
date: "2027-01-02"
hardware: "2 cores (Intel Xeon Processor @ 2.00GHz), 24 GiB"
seconds: 1006
figures:
- "idle: kubeadm 68 mCPU and 265 MiB, compact 43 mCPU and 184 MiB, standard 72 mCPU\
  \ and 269 MiB, large 73 mCPU and 416 MiB"
- "mixed: kubeadm took 22.2 to 31.3 s and 28.1 to 37.4 s of CPU, and its clients 9.5\
  \ s; compact has 0.84 times its throughput with 1.28 times its CPU, standard has\
  \ 1.07 times its throughput with 0.92 times its CPU, large has 1.15 times its throughput\
  \ with 0.83 times its CPU"
- "watched: kubeadm took 8.3 to 12.8 s and 10.5 to 16.2 s of CPU, and its clients\
  \ 4.0 s; compact has 0.93 times its throughput with 1.16 times its CPU, standard\
  \ has 1.34 times its throughput with 0.76 times its CPU, large has 1.51 times its\
  \ throughput with 0.67 times its CPU"
- "pods that became unready under load: none"
- "in a rollout, of 60 quiet watches 60 listed again with compact, and 42 with standard"
problems:
- "`profiles.goal-large-time-ratio` is 0.87, the goal is 0.869"
