# Configuration for the cdk8s CLI. `npm run cdk8s` uses it to generate the same manifests as `npm run synth`.
language: typescript
app: node build/main.js synth && node build/synth-charts.js
# cdk8s empties the output folder before it starts the app. If that folder were dist/, an error would leave dist/ empty.
# The app writes to build/synth, and also to dist/ if all topologies are valid.
output: build/synth
