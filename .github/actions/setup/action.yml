name: Set up
description: Installs Java, Go and micromamba, and restores the Maven repository and the Kubernetes binaries.
inputs:
  cache:
    description: A name for the set of binaries that the job needs.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v4
      with:
        distribution: temurin
        java-version: '25'
    # Builds the components that have no official download, such as kine and versitygw.
    - uses: actions/setup-go@v5
      with:
        go-version: '1.27'
        check-latest: true
        cache: false
    # Provides PostgreSQL, Helm, and Java for the operator's test image.
    - uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    - uses: actions/cache@v4
      with:
        path: |
          ~/.m2
          ~/.cache/hcp
        key: ${{ runner.os }}-${{ runner.arch }}-${{ inputs.cache }}-${{ hashFiles('**/pom.xml', 'hcp-core/local/src/main/resources/**/go.sum') }}
        restore-keys: ${{ runner.os }}-${{ runner.arch }}-${{ inputs.cache }}-
