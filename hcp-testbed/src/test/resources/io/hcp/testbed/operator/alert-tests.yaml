# Tests of chart/files/alerts.yaml for "promtool test rules". Each fault begins after ten minutes.
rule_files: [alerts.yaml]
evaluation_interval: 1m
tests:
  - name: TenantDown
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_ready{tenant_namespace="ns", tenant="acme", pod="a"}', values: 1+0x9 0+0x50}
      - {series: 'hcp_tenant_ready{tenant_namespace="ns", tenant="acme", pod="b"}', values: 1+0x9 0+0x50}
      - {series: 'hcp_tenant_version{tenant_namespace="ns", tenant="acme"}', values: 1+0x60}
      - {series: 'hcp_tenant_ready{tenant_namespace="ns", tenant="new"}', values: 0+0x60}
      - {series: 'hcp_tenant_ready{tenant_namespace="ns", tenant="leaving"}', values: 0+0x60}
      - {series: 'hcp_tenant_version{tenant_namespace="ns", tenant="leaving"}', values: 1+0x60}
      - {series: 'hcp_tenant_phase{tenant_namespace="ns", tenant="leaving", phase="Deleting"}', values: 1+0x60}
      - {series: 'hcp_tenant_hibernated{tenant_namespace="ns", tenant="acme"}', values: 0+0x60}
      - {series: 'hcp_tenant_ready{tenant_namespace="ns", tenant="asleep"}', values: 0+0x60}
      - {series: 'hcp_tenant_version{tenant_namespace="ns", tenant="asleep"}', values: 1+0x60}
      - {series: 'hcp_tenant_hibernated{tenant_namespace="ns", tenant="asleep"}', values: 1+0x60}
    alert_rule_test:
      - {eval_time: 12m, alertname: TenantDown, exp_alerts: []}
      - eval_time: 13m
        alertname: TenantDown
        exp_alerts:
          - exp_labels: {severity: critical, tenant_namespace: ns, tenant: acme}
            exp_annotations:
              summary: Tenant ns/acme does not serve requests.
              runbook_url: docs/troubleshooting/alerts.md#tenantdown
  - name: TenantNotReconciled
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_phase{tenant_namespace="ns", tenant="acme", phase="Ready"}', values: 1+0x9 stale}
      - {series: 'hcp_tenant_phase{tenant_namespace="ns", tenant="acme", phase="Progressing"}', values: _x10 1+0x9 stale}
      - {series: 'hcp_tenant_phase{tenant_namespace="ns", tenant="acme", phase="Failed"}', values: _x20 1+0x40}
      - {series: 'hcp_tenant_phase{tenant_namespace="ns", tenant="asleep", phase="Hibernated"}', values: 1+0x60}
    alert_rule_test:
      - {eval_time: 39m, alertname: TenantNotReconciled, exp_alerts: []}
      - eval_time: 40m
        alertname: TenantNotReconciled
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, tenant: acme}
            exp_annotations:
              summary: Tenant ns/acme has not reached its spec.
              runbook_url: docs/troubleshooting/alerts.md#tenantnotreconciled
  - name: TenantReplicasMissing
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_replicas{tenant_namespace="ns", tenant="acme"}', values: 3+0x60}
      - {series: 'hcp_tenant_replicas_ready{tenant_namespace="ns", tenant="acme"}', values: 3+0x9 2+0x50}
      - {series: 'hcp_tenant_replicas{tenant_namespace="ns", tenant="down"}', values: 2+0x60}
      - {series: 'hcp_tenant_replicas_ready{tenant_namespace="ns", tenant="down"}', values: 0+0x60}
    alert_rule_test:
      - {eval_time: 24m, alertname: TenantReplicasMissing, exp_alerts: []}
      - eval_time: 25m
        alertname: TenantReplicasMissing
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, tenant: acme}
            exp_annotations:
              summary: Tenant ns/acme has fewer ready replicas than it should.
              runbook_url: docs/troubleshooting/alerts.md#tenantreplicasmissing
  - name: TenantEtcdMemberDown
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_etcd_members{tenant_namespace="ns", tenant="acme"}', values: 3+0x60}
      - {series: 'hcp_tenant_etcd_members_ready{tenant_namespace="ns", tenant="acme"}', values: 3+0x9 2+0x50}
    alert_rule_test:
      - {eval_time: 14m, alertname: TenantEtcdMemberDown, exp_alerts: []}
      - eval_time: 15m
        alertname: TenantEtcdMemberDown
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, tenant: acme}
            exp_annotations:
              summary: An etcd member of tenant ns/acme is not ready.
              runbook_url: docs/troubleshooting/alerts.md#tenantetcdmemberdown
  - name: TenantSnapshotOverdue
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_snapshot_overdue{tenant_namespace="ns", tenant="acme"}', values: 0+0x9 1+0x50}
    alert_rule_test:
      - {eval_time: 9m, alertname: TenantSnapshotOverdue, exp_alerts: []}
      - eval_time: 10m
        alertname: TenantSnapshotOverdue
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, tenant: acme}
            exp_annotations:
              summary: The scheduled snapshot of tenant ns/acme is overdue.
              runbook_url: docs/troubleshooting/alerts.md#tenantsnapshotoverdue
  - name: TenantCertificateNotRenewed
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_condition{tenant_namespace="ns", tenant="acme", type="CertificatesValid", status="False"}', values: _x10 1+0x50}
      - {series: 'hcp_tenant_certificate_expiry_seconds{tenant_namespace="ns", tenant="short-lived"}', values: 3600+0x60}
    alert_rule_test:
      - {eval_time: 24m, alertname: TenantCertificateNotRenewed, exp_alerts: []}
      - eval_time: 25m
        alertname: TenantCertificateNotRenewed
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, tenant: acme}
            exp_annotations:
              summary: A certificate of tenant ns/acme is overdue for renewal.
              runbook_url: docs/troubleshooting/alerts.md#tenantcertificatenotrenewed
  - name: TenantCertificateNotRenewed
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_certificate_expiry_seconds{tenant_namespace="ns", tenant="acme"}', values: 590-60x60}
    alert_rule_test:
      - {eval_time: 24m, alertname: TenantCertificateNotRenewed, exp_alerts: []}
      - eval_time: 25m
        alertname: TenantCertificateNotRenewed
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, tenant: acme}
            exp_annotations:
              summary: A certificate of tenant ns/acme is overdue for renewal.
              runbook_url: docs/troubleshooting/alerts.md#tenantcertificatenotrenewed
  - name: TenantConditionFalse
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_condition{tenant_namespace="ns", tenant="acme", type="DatastoreHasSpace", status="False"}', values: _x10 1+0x50}
      - {series: 'hcp_tenant_condition{tenant_namespace="ns", tenant="acme", type="HighlyAvailable", status="False"}', values: 1+0x60}
    alert_rule_test:
      - {eval_time: 24m, alertname: TenantConditionFalse, exp_alerts: []}
      - eval_time: 25m
        alertname: TenantConditionFalse
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, tenant: acme, type: DatastoreHasSpace}
            exp_annotations:
              summary: Condition DatastoreHasSpace of tenant ns/acme is false.
              runbook_url: docs/troubleshooting/alerts.md#tenantconditionfalse
  - name: TenantApiFails
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_api_request_rate{tenant_namespace="ns", tenant="acme"}', values: 100+0x60}
      - {series: 'hcp_tenant_api_error_rate{tenant_namespace="ns", tenant="acme"}', values: 1+0x9 2+0x50}
    alert_rule_test:
      - {eval_time: 19m, alertname: TenantApiFails, exp_alerts: []}
      - eval_time: 20m
        alertname: TenantApiFails
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, tenant: acme}
            exp_annotations:
              summary: More than 1% of the requests to tenant ns/acme fail.
              runbook_url: docs/troubleshooting/alerts.md#tenantapifails
  - name: TenantApiSlow
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_api_latency_seconds{tenant_namespace="ns", tenant="acme", quantile="0.99", verb="GET"}', values: 1+0x9 2+0x50}
      - {series: 'hcp_tenant_api_latency_seconds{tenant_namespace="ns", tenant="acme", quantile="0.99", verb="LIST"}', values: 5+0x60}
    alert_rule_test:
      - {eval_time: 19m, alertname: TenantApiSlow, exp_alerts: []}
      - eval_time: 20m
        alertname: TenantApiSlow
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, tenant: acme}
            exp_annotations:
              summary: Requests to tenant ns/acme take more than a second.
              runbook_url: docs/troubleshooting/alerts.md#tenantapislow
  - name: TenantNoisy
    interval: 1m
    input_series:
      - {series: 'hcp_tenant_noise{tenant_namespace="ns", tenant="acme"}', values: 0.5+0x9 1+0x50}
    alert_rule_test:
      - {eval_time: 39m, alertname: TenantNoisy, exp_alerts: []}
      - eval_time: 40m
        alertname: TenantNoisy
        exp_alerts:
          - exp_labels: {severity: info, tenant_namespace: ns, tenant: acme}
            exp_annotations:
              summary: Tenant ns/acme uses much more than it requests, or rejects requests.
              runbook_url: docs/troubleshooting/alerts.md#tenantnoisy
  - name: TenantsNotMeasured
    interval: 1m
    input_series:
      - {series: 'hcp_usage_failures_total{tenant_namespace="ns"}', values: 0+0x9 1+1x50}
    alert_rule_test:
      - {eval_time: 19m, alertname: TenantsNotMeasured, exp_alerts: []}
      - eval_time: 20m
        alertname: TenantsNotMeasured
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns}
            exp_annotations:
              summary: The operator cannot measure the tenants of namespace ns.
              runbook_url: docs/troubleshooting/alerts.md#tenantsnotmeasured
  - name: DataStoreDown
    interval: 1m
    input_series:
      - {series: 'hcp_datastore_ready{tenant_namespace="ns", datastore="db"}', values: 1+0x9 0+0x50}
      - {series: 'hcp_datastore_ready{tenant_namespace="ns", datastore="new"}', values: 0+0x60}
      - {series: 'hcp_datastore_condition{tenant_namespace="ns", datastore="new", type="Ready", reason="Provisioning"}', values: 1+0x60}
    alert_rule_test:
      - {eval_time: 14m, alertname: DataStoreDown, exp_alerts: []}
      - eval_time: 15m
        alertname: DataStoreDown
        exp_alerts:
          - exp_labels: {severity: critical, tenant_namespace: ns, datastore: db}
            exp_annotations:
              summary: Tenants cannot use datastore ns/db.
              runbook_url: docs/troubleshooting/alerts.md#datastoredown
  - name: DataStoreAtRisk
    interval: 1m
    input_series:
      - {series: 'hcp_datastore_condition{tenant_namespace="ns", datastore="db", type="ContinuousArchiving", status="False", reason="ContinuousArchivingFailing"}', values: _x10 1+0x50}
      - {series: 'hcp_datastore_condition{tenant_namespace="ns", datastore="db", type="Ready", status="True", reason="Serving"}', values: 1+0x60}
    alert_rule_test:
      - {eval_time: 24m, alertname: DataStoreAtRisk, exp_alerts: []}
      - eval_time: 25m
        alertname: DataStoreAtRisk
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, datastore: db, reason: ContinuousArchivingFailing}
            exp_annotations:
              summary: Datastore ns/db reports ContinuousArchivingFailing.
              runbook_url: docs/troubleshooting/alerts.md#datastoreatrisk
  - name: DataStoreAtRisk without isolation
    interval: 1m
    input_series:
      - {series: 'hcp_datastore_condition{tenant_namespace="ns", datastore="etcd", type="Isolated", status="False", reason="MembersCanDiverge"}', values: 1+0x60}
    alert_rule_test:
      - eval_time: 15m
        alertname: DataStoreAtRisk
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns, datastore: etcd, reason: MembersCanDiverge}
            exp_annotations:
              summary: Datastore ns/etcd reports MembersCanDiverge.
              runbook_url: docs/troubleshooting/alerts.md#datastoreatrisk
  - name: OperatorDown
    interval: 1m
    input_series:
      - {series: 'hcp_operator_namespaces', values: 0+0x9 stale}
    alert_rule_test:
      - {eval_time: 14m, alertname: OperatorDown, exp_alerts: []}
      - eval_time: 15m
        alertname: OperatorDown
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              summary: Prometheus gets no metrics from the hcp operator.
              runbook_url: docs/troubleshooting/alerts.md#operatordown
  - name: OperatorLacksPermissions
    interval: 1m
    input_series:
      - {series: 'hcp_operator_namespace_maintained{tenant_namespace="ns"}', values: 1+0x9 0+0x50}
    alert_rule_test:
      - {eval_time: 19m, alertname: OperatorLacksPermissions, exp_alerts: []}
      - eval_time: 20m
        alertname: OperatorLacksPermissions
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns}
            exp_annotations:
              summary: The operator has no permissions in namespace ns.
              runbook_url: docs/troubleshooting/alerts.md#operatorlackspermissions
  - name: OperatorQueueLong
    interval: 1m
    input_series:
      - {series: 'hcp_reconcile_queue_depth{tenant_namespace="ns"}', values: 10+0x9 11+0x50}
    alert_rule_test:
      - {eval_time: 24m, alertname: OperatorQueueLong, exp_alerts: []}
      - eval_time: 25m
        alertname: OperatorQueueLong
        exp_alerts:
          - exp_labels: {severity: warning, tenant_namespace: ns}
            exp_annotations:
              summary: Tenants of namespace ns wait for their reconcile.
              runbook_url: docs/troubleshooting/alerts.md#operatorqueuelong
