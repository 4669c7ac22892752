# Leads pods to API servers whose load balancer has a name and no address.
#
# Nobody here sees what is said: connections are passed on as they are, to wherever the name leads now.
apiVersion: v1
kind: ConfigMap
metadata: {name: hcp-node-proxy, namespace: kube-system, labels: {k8s-app: hcp-node-proxy}}
data:
  haproxy.cfg: |
    global
      log stdout format raw daemon notice
      maxconn 4000
      # The address is gone by then, and watches do not end by themselves.
      hard-stop-after 1s
    defaults
      log global
      timeout connect 5s
      # A watch may be quiet for an hour. The kernel keeps its way open, and finds out who is gone without a word.
      timeout client 2h
      timeout server 2h
      option clitcpka
      clitcpka-idle 60s
      clitcpka-intvl 10s
      clitcpka-cnt 3
      option srvtcpka
      srvtcpka-idle 60s
      srvtcpka-intvl 10s
      srvtcpka-cnt 3
    resolvers node
      parse-resolv-conf
      accepted_payload_size 4096
      timeout resolve 5s
      # While nobody tells where the name leads, it leads where it did.
      hold nx 24h
      hold other 24h
      hold refused 24h
      hold timeout 24h
    listen api
      mode tcp
      bind "$ADDRESS:${node-port}"
      # A name may have several addresses. One that does not answer is followed by another.
      option redispatch 1
      server-template api 8 "$SERVER:$PORT" resolvers node resolve-prefer "$FAMILY" ${server-options}
    frontend health
      mode http
      bind "$ADDRESS:8135"
      http-request return status 200
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: hcp-node-proxy, namespace: kube-system, labels: {k8s-app: hcp-node-proxy}}
spec:
  updateStrategy: {type: RollingUpdate}
  selector:
    matchLabels: {k8s-app: hcp-node-proxy}
  template:
    metadata:
      labels: {k8s-app: hcp-node-proxy}
    spec:
      automountServiceAccountToken: false
      priorityClassName: system-node-critical
      hostNetwork: true
      dnsPolicy: Default
      nodeSelector: {kubernetes.io/os: linux}
      tolerations:
      - {operator: Exists}
      containers:
      - name: haproxy
        image: "${haproxy}"
        command:
        - sh
        - -c
        # On a device of its own, or other networks might take the address for the node's. Some kernels have none.
        - |
          ip link add hcp-api type dummy 2> /dev/null
          ip address replace "$ADDRESS" dev hcp-api 2> /dev/null || ip address replace "$ADDRESS" dev lo scope host
          exec haproxy -db -f /etc/hcp/haproxy.cfg
        env:
        - {name: ADDRESS, value: "${node-address}"}
        - {name: SERVER, value: "${server-host}"}
        - {name: PORT, value: "${server-port}"}
        - {name: FAMILY, value: "${node-family}"}
        lifecycle:
          preStop:
            exec:
              command: [sh, -c, 'ip link delete hcp-api 2> /dev/null || ip address delete "$ADDRESS" dev lo']
        readinessProbe:
          httpGet: {host: "${node-address}", port: 8135}
          periodSeconds: 5
        # If somebody has taken the address from the node, it comes back.
        livenessProbe:
          httpGet: {host: "${node-address}", port: 8135}
          initialDelaySeconds: 10
        resources:
          requests: {cpu: 10m, memory: 32Mi}
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          runAsUser: 0
          capabilities: {drop: [ALL], add: [NET_ADMIN]}
        volumeMounts:
        - {name: configuration, mountPath: /etc/hcp, readOnly: true}
      volumes:
      - name: configuration
        configMap: {name: hcp-node-proxy}
