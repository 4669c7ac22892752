---
outcome: "FAILED"
commit: "06296a0a"
inputs: "a9db86df6024fff2"
date: "2027-01-01"
hardware: "2 cores, 24 GiB"
seconds: 75
figures: []
problems:
- "Failed: `maintain_unreliableConnection_convergesWithBoundedRequests`: Expecting\
  \ actual: {\"Deployment t0\"=\"{\"annotations\":{},\"finalizers\":[],\"labels\"\
  :{\"app.kubernetes.io/component\":\"control-plane\",\"app.kubernetes.io/managed-by\"\
  :\"hcp\",\"hcp.io/tenant\":\"t0\"},\"owners\":1,\"spe..."
