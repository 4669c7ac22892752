# The manual as a static site: examples/run site
site_name: hcp
site_description: Hosted Kubernetes control planes for Java
site_dir: target/site
strict: true

theme:
  name: material
  font: false
  features: [navigation.tabs, navigation.indexes, navigation.footer, search.highlight, content.code.copy]

extra_css: [site/tables.css]

exclude_docs: |
  site/requirements.txt
  site/screenshots/

validation:
  omitted_files: warn
  unrecognized_links: warn
  anchors: warn

markdown_extensions:
  - tables
  - toc: {permalink: true}
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format

# Their index links to them.
not_in_nav: design/0*.md

nav:
  - Home: index.md
  - Getting started:
      - getting-started/java-on-a-cluster.md
      - getting-started/operator.md
      - getting-started/cli.md
      - getting-started/local-processes.md
  - Concepts:
      - concepts/overview.md
      - concepts/library-or-operator.md
      - concepts/spec-and-plan.md
      - concepts/kubernetes-backend.md
      - concepts/datastores.md
      - concepts/networking.md
      - security.md
      - concepts/comparison.md
      - concepts/tested.md
      - concepts/glossary.md
  - Java:
      - java/everyday-tasks.md
      - java/errors-and-progress.md
      - java/frameworks.md
      - java/testing.md
      - java/test-cluster.md
      - java/backends.md
  - Operations:
      - operations/production-checklist.md
      - operations/high-availability.md
      - operations/sizing.md
      - operations/operator.md
      - operations/nodes.md
      - operations/shared-address.md
      - operations/hibernation.md
      - operations/credentials.md
      - operations/manifests.md
      - operations/authentication-and-encryption.md
      - operations/kubernetes-upgrades.md
      - operations/certificates.md
      - operations/rotation.md
      - operations/snapshots.md
      - operations/buckets.md
      - operations/shared-etcd.md
      - operations/managed-etcd.md
      - operations/postgresql.md
      - operations/moving.md
      - operations/monitoring.md
      - operations/cluster-api.md
      - operations/kamaji.md
      - upgrading.md
  - Troubleshooting:
      - troubleshooting/symptoms.md
      - troubleshooting/alerts.md
      - troubleshooting/recovery.md
  - Reference:
      - reference/fields.md
      - reference/field-changes.md
      - reference/status.md
      - reference/labels.md
      - reference/cli.md
      - reference/chart-values.md
      - reference/metrics.md
      - measurements.md
  - Contributing:
      - architecture.md
      - design/index.md
