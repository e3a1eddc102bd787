# Runs the cluster tests and the fault catalogue on kind, with the real default images.
# This workflow has not been run yet, so it starts only by hand. See "On kind" in CONTRIBUTING.md.
name: Kind

on: workflow_dispatch

permissions:
  contents: read

jobs:
  tests:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: cluster, suite: cluster }
          - { name: faults-redis, suite: faults, engine: redis }
          - { name: faults-valkey, suite: faults, engine: valkey }
    name: ${{ matrix.name }}
    # This runner has Docker, kind, kubectl and Helm.
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    env:
      # IMAGES is not set, so the nodes pull the images that the manifests name.
      FAULTS: ${{ github.workspace }}/test/e2e/kind/node-faults.sh
      FAULT_ENGINES: ${{ matrix.engine }}
      RESULTS: ${{ github.workspace }}/results
      # The runner's CPUs are shared. These factors relax time limits, but never the checks for lost writes.
      CLUSTER_SLACK: 2.5
      FAULT_SLACK: 3
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .node-version
      - run: npm ci && npm run build
      - run: kind create cluster --config test/e2e/kind/cluster.yaml --wait 5m
      - name: Install Python on the nodes, for the faults that delay packets
        run: |
          for node in $(kind get nodes --name redis-tests); do
            docker exec "$node" sh -c 'apt-get update && apt-get install --yes python3'
          done
      - run: npm run test:${{ matrix.suite }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: ${{ matrix.name }}
          path: results
