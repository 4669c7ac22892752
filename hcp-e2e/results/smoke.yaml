---
outcome: "FAILED"
commit: "df2a121d"
inputs: "a1ac0753e638a961"
date: "2027-01-09"
hardware: "2 cores (AMD EPYC), 24 GiB"
seconds: 934
figures:
- "during the rollout, 29 of 1303 requests failed on new connections and 70 of 1303\
  \ on long-lived ones (3 declined and sent again)"
problems:
- "Failed: `tenant_fromInstallationToDeletion_works`: Expecting empty but was: [\"\
  NEW connection, second 60.1: java.io.IOException: the connection was closed\", \"\
  NEW connection, second 58.8: java.io.IOException: java.net.SocketException: Connection\
  \ reset\",..."
