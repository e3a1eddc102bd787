language: typescript
app: npm run --silent synth
# The manifests go to dist/ by default. Do not set `output`, because `cdk8s synth --stdout` would then delete that folder.
