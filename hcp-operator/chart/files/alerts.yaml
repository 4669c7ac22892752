# Alert rules for Prometheus. Each instance of the operator reports all tenants, so the rules aggregate over instances.
groups:
  - name: hcp-tenants
    rules:
      - alert: TenantDown
        expr: |
          min by (tenant_namespace, tenant) (hcp_tenant_ready) == 0
          and on (tenant_namespace, tenant) hcp_tenant_version
          unless on (tenant_namespace, tenant) hcp_tenant_phase{phase="Deleting"}
          unless on (tenant_namespace, tenant) hcp_tenant_hibernated == 1
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: Tenant {{ $labels.tenant_namespace }}/{{ $labels.tenant }} does not serve requests.
          runbook_url: docs/troubleshooting/alerts.md#tenantdown
      - alert: TenantNotReconciled
        expr: max by (tenant_namespace, tenant) (hcp_tenant_phase{phase!~"Ready|Hibernated"})
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: Tenant {{ $labels.tenant_namespace }}/{{ $labels.tenant }} has not reached its spec.
          runbook_url: docs/troubleshooting/alerts.md#tenantnotreconciled
      - alert: TenantReplicasMissing
        expr: 0 < max by (tenant_namespace, tenant) (hcp_tenant_replicas_ready < hcp_tenant_replicas)
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Tenant {{ $labels.tenant_namespace }}/{{ $labels.tenant }} has fewer ready replicas than it should.
          runbook_url: docs/troubleshooting/alerts.md#tenantreplicasmissing
      - alert: TenantEtcdMemberDown
        expr: max by (tenant_namespace, tenant) (hcp_tenant_etcd_members - hcp_tenant_etcd_members_ready) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: An etcd member of tenant {{ $labels.tenant_namespace }}/{{ $labels.tenant }} is not ready.
          runbook_url: docs/troubleshooting/alerts.md#tenantetcdmemberdown
      - alert: TenantSnapshotOverdue
        expr: max by (tenant_namespace, tenant) (hcp_tenant_snapshot_overdue) == 1
        labels: {severity: warning}
        annotations:
          summary: The scheduled snapshot of tenant {{ $labels.tenant_namespace }}/{{ $labels.tenant }} is overdue.
          runbook_url: docs/troubleshooting/alerts.md#tenantsnapshotoverdue
      - alert: TenantCertificateNotRenewed
        expr: |
          max by (tenant_namespace, tenant) (hcp_tenant_condition{type="CertificatesValid", status="False"})
          or min by (tenant_namespace, tenant) (hcp_tenant_certificate_expiry_seconds) < 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A certificate of tenant {{ $labels.tenant_namespace }}/{{ $labels.tenant }} is overdue for renewal.
          runbook_url: docs/troubleshooting/alerts.md#tenantcertificatenotrenewed
      - alert: TenantConditionFalse
        expr: |
          max by (tenant_namespace, tenant, type) (hcp_tenant_condition{status="False",
            type=~"DatastoreHasSpace|WithinQuota|KmsAvailable|ApiReachable|ManifestsApplied|SecretsIsolated|StoredObjectsEncrypted"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Condition {{ $labels.type }} of tenant {{ $labels.tenant_namespace }}/{{ $labels.tenant }} is false.
          runbook_url: docs/troubleshooting/alerts.md#tenantconditionfalse
  - name: hcp-tenant-usage
    rules:
      - alert: TenantApiFails
        expr: max by (tenant_namespace, tenant) (hcp_tenant_api_error_rate > 0.01 * hcp_tenant_api_request_rate)
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: More than 1% of the requests to tenant {{ $labels.tenant_namespace }}/{{ $labels.tenant }} fail.
          runbook_url: docs/troubleshooting/alerts.md#tenantapifails
      - alert: TenantApiSlow
        expr: max by (tenant_namespace, tenant) (hcp_tenant_api_latency_seconds{quantile="0.99", verb!="LIST"}) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Requests to tenant {{ $labels.tenant_namespace }}/{{ $labels.tenant }} take more than a second.
          runbook_url: docs/troubleshooting/alerts.md#tenantapislow
      - alert: TenantNoisy
        expr: max by (tenant_namespace, tenant) (hcp_tenant_noise) >= 1
        for: 30m
        labels: {severity: info}
        annotations:
          summary: Tenant {{ $labels.tenant_namespace }}/{{ $labels.tenant }} uses much more than it requests, or rejects requests.
          runbook_url: docs/troubleshooting/alerts.md#tenantnoisy
      - alert: TenantsNotMeasured
        expr: max by (tenant_namespace) (increase(hcp_usage_failures_total[10m])) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The operator cannot measure the tenants of namespace {{ $labels.tenant_namespace }}.
          runbook_url: docs/troubleshooting/alerts.md#tenantsnotmeasured
  - name: hcp-datastores
    rules:
      - alert: DataStoreDown
        expr: |
          min by (tenant_namespace, datastore) (hcp_datastore_ready) == 0
          unless on (tenant_namespace, datastore) hcp_datastore_condition{type="Ready", reason="Provisioning"}
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Tenants cannot use datastore {{ $labels.tenant_namespace }}/{{ $labels.datastore }}.
          runbook_url: docs/troubleshooting/alerts.md#datastoredown
      - alert: DataStoreAtRisk
        expr: |
          max by (tenant_namespace, datastore, reason) (hcp_datastore_condition{type="Ready", reason="NearlyFull"}
            or hcp_datastore_condition{type=~"ContinuousArchiving|LastBackupSucceeded|ConnectionsAvailable|DatastoreMembersReady|Isolated", status="False"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Datastore {{ $labels.tenant_namespace }}/{{ $labels.datastore }} reports {{ $labels.reason }}.
          runbook_url: docs/troubleshooting/alerts.md#datastoreatrisk
  - name: hcp-operator
    rules:
      - alert: OperatorDown
        expr: absent(hcp_operator_namespaces)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Prometheus gets no metrics from the hcp operator.
          runbook_url: docs/troubleshooting/alerts.md#operatordown
      - alert: OperatorLacksPermissions
        expr: max by (tenant_namespace) (hcp_operator_namespace_maintained) == 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The operator has no permissions in namespace {{ $labels.tenant_namespace }}.
          runbook_url: docs/troubleshooting/alerts.md#operatorlackspermissions
      - alert: OperatorQueueLong
        expr: sum by (tenant_namespace) (hcp_reconcile_queue_depth) > 10
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Tenants of namespace {{ $labels.tenant_namespace }} wait for their reconcile.
          runbook_url: docs/troubleshooting/alerts.md#operatorqueuelong
