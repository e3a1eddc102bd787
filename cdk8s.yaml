# `npm run cdk8s`, for those who work with cdk8s' own command: the same manifests as `npm run synth`.
language: typescript
app: node build/main.js synth && node build/synth-charts.js
# Not dist/: cdk8s empties this folder before the app starts, and after an error dist/ would be gone. The app writes here
# and, when everything is valid, to dist/.
output: build/synth
