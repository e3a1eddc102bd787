# Runs the checks that need no cluster. `.ci/run` also runs the cluster tests.
name: Checks

on:
  pull_request:
  push:
    branches: [main]
  schedule:
    - cron: '17 2 * * *'
  workflow_call:

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # The upgrade test needs the tags of earlier releases.
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .node-version
      - run: npm ci
      - run: npm run lint
      - run: npm run typecheck
      - run: npm run site
      - run: sh tools/prerequisites.sh all
      - if: github.event_name != 'schedule' && github.ref_type != 'tag'
        run: npm test && npm test -- --mode slow
      - if: github.event_name == 'schedule' || github.ref_type == 'tag'
        run: npm run test:long
