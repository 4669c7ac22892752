# Runs the script of node-keys.yaml on one node, with the node's own files and programs.
apiVersion: batch/v1
kind: Job
metadata: {name: ${job}, namespace: kube-system}
spec:
  backoffLimit: 0
  activeDeadlineSeconds: 300
  ttlSecondsAfterFinished: 3600
  template:
    spec:
      nodeName: "${node}"
      restartPolicy: Never
      priorityClassName: system-node-critical
      automountServiceAccountToken: false
      hostPID: true
      hostNetwork: true
      tolerations:
      - {operator: Exists}
      containers:
      - name: update
        image: "${busybox}"
        command: [busybox, nsenter, -t, "1", -m, --, /bin/sh, -c, 'eval "$SCRIPT"']
        env:
        - name: SCRIPT
          valueFrom:
            configMapKeyRef: {name: ${name}, key: ${key}}
        resources:
          requests: {cpu: 10m, memory: 16Mi}
        securityContext: {privileged: true, runAsUser: 0}
