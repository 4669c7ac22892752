# Generated from the library by ChartTest. Do not edit.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: hcp-namespaces-with-data
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '18'
spec:
  failurePolicy: Fail
  paramKind:
    apiVersion: hcp.io/v1alpha1
    kind: TenantControlPlane
  matchConstraints:
    resourceRules:
    - apiGroups:
      - ''
      apiVersions:
      - v1
      operations:
      - DELETE
      resources:
      - namespaces
  validations:
  - expression: '!has(params.spec) || !has(params.spec.lifecycle) || !has(params.spec.lifecycle.deletionPolicy)
      || params.spec.lifecycle.deletionPolicy == ''Delete'''
    messageExpression: '''tenant '' + params.metadata.name + '' has deletionPolicy
      '' + params.spec.lifecycle.deletionPolicy + '', and its retained data would
      be deleted with the namespace. Save the data elsewhere, then set spec.lifecycle.deletionPolicy
      of the tenant to Delete'''
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: hcp-namespaces-with-data-binding
  labels:
    app.kubernetes.io/managed-by: hcp
  annotations:
    hcp.io/crd-revision: '18'
spec:
  policyName: hcp-namespaces-with-data
  validationActions:
  - Deny
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
