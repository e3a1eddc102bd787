# Runs each part of `npm run check` as its own job. tools/checks/parts.ts defines the parts.
# Pushes, pull requests and version tags run the group pull-request. The group release runs weekly, and by hand before a tag.
name: Checks

on:
  pull_request:
  push:
    branches: ['**']
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:
    inputs:
      checks:
        description: A group or a part
        default: release
  workflow_call:
    inputs:
      checks:
        type: string
        required: true

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .node-version
      - id: list
        env:
          CHECKS: ${{ inputs.checks || (github.event_name == 'schedule' && 'release' || 'pull-request') }}
        run: |
          parts=$(npm run -s check -- --list --json "$CHECKS")
          echo "parts=$parts" >>"$GITHUB_OUTPUT"

  check:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    name: ${{ matrix.part }}
    # This runner has Docker, conda, Go and sudo.
    runs-on: ubuntu-24.04
    timeout-minutes: 200
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # The upgrade tests need the tags of earlier releases.
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .node-version
      - env:
          PART: ${{ matrix.part }}
        run: npm run check -- --cluster kind --results "$RUNNER_TEMP/results" "$PART"
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: results-${{ matrix.part }}
          path: ${{ runner.temp }}/results
          overwrite: true

  cluster-on-arm:
    if: github.event_name == 'schedule' || inputs.checks == 'release'
    # This runner has no conda client, so the checks use its own kubectl and kind.
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .node-version
      - run: npm run check -- --cluster kind cluster
