---
outcome: "FAILED"
commit: "d992d83d"
inputs: "a9a8bbf887bfdc06"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 316
figures:
- "0 connection attempts per minute were made by idle agents"
- "after all Konnectivity servers were killed, 95 % of the agents were connected to\
  \ every replica within 5.3 s, and all within 7.2 s"
- "after all replicas were replaced, 95 % of the agents were connected to every replica\
  \ within 0.8 s, and all within 1.1 s"
problems:
- "Failed: `allReplicas_replaced_haveAllAgentsSoon`: the lease of tenant \"acme\"\
  \ was released or lost; nothing was changed. Remedy: retry; the operation resumes\
  \ where it stopped"
- "Failed: `agentsThatSyncForever_dialAllTheTime`: io.fabric8.kubernetes.client.KubernetesClientException"
