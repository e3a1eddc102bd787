# Publishes a release when a version tag is pushed. See docs/releasing.md.
# Jobs that run code from dependencies have read-only permissions, and jobs that can publish run no such code.
# Those jobs download the build's artifact by its ID, because a check could replace it with another of the same name.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions: {}

jobs:
  checks:
    permissions:
      contents: read
    uses: ./.github/workflows/checks.yml
    with:
      checks: pull-request

  build:
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    env:
      REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
    outputs:
      artifact: ${{ steps.upload.outputs.artifact-id }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - name: Check that the tag is on main
        run: git merge-base --is-ancestor HEAD origin/main
      - name: Check that the repository is public
        if: github.event.repository.private
        run: echo 'npm accepts provenance only from a public repository.' && exit 1
      - name: Check the image's name
        env:
          IMAGE: ${{ vars.PROGRAMS_IMAGE }}
        run: |
          [[ $IMAGE =~ ^[a-z0-9.-]+/${GITHUB_REPOSITORY_OWNER,,}/[a-z0-9._/-]+$ ]] && exit 0
          echo 'Set the repository variable PROGRAMS_IMAGE to REGISTRY/OWNER/NAME, in lower case and without a tag.'
          exit 1
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version-file: .node-version
      - run: mkdir release
      - run: node tools/build/release-notes.ts "$GITHUB_REF_NAME" "$REPOSITORY" > release/notes.md
      - run: npm ci
      # npm rejects the package unless this URL matches the repository in the provenance statement.
      - run: npm pkg set repository.type=git "repository.url=git+$REPOSITORY.git"
      - run: npm pack --pack-destination release
      - run: node build/main.js export-programs -o programs-image
      - run: tar -czf "release/programs-image-$GITHUB_REF_NAME.tar.gz" programs-image
      - run: tar -czf "release/manifests-$GITHUB_REF_NAME.tar.gz" dist
      - run: node tools/build/sbom.ts > "release/sbom-$GITHUB_REF_NAME.cdx.json"
      - id: upload
        uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release
          path: release
          if-no-files-found: error

  publish:
    needs: [checks, build]
    # The job waits for approval by a reviewer of this GitHub environment. npm accepts the package only from this
    # environment.
    environment: npm
    permissions:
      id-token: write # Required for npm's trusted publishing, which needs no stored token.
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          artifact-ids: ${{ needs.build.outputs.artifact }}
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26 # Includes a version of npm that supports trusted publishing.
          package-manager-cache: false
      - run: npm publish "./cdk8s-redis-sentinel-${GITHUB_REF_NAME#v}.tgz" --provenance --access public

  image:
    needs: [build, publish]
    permissions:
      packages: write
      id-token: write # Cosign signs with the identity of this workflow, so there is no key to store.
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    env:
      IMAGE: ${{ vars.PROGRAMS_IMAGE }}
    outputs:
      reference: ${{ steps.push.outputs.reference }}
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          artifact-ids: ${{ needs.build.outputs.artifact }}
      - uses: sigstore/cosign-installer@faadad0cce49287aee09b3a48701e75088a2c6ad # v4.0.0
      - run: tar -xzf "programs-image-$GITHUB_REF_NAME.tar.gz"
      - run: >-
          buildah build --platform linux/amd64,linux/arm64 --manifest programs
          --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" programs-image
      # Buildah and Cosign both read Docker's credentials.
      - env:
          TOKEN: ${{ github.token }}
        run: docker login --username "$GITHUB_ACTOR" --password-stdin "${IMAGE%%/*}" <<<"$TOKEN"
      - name: Push the image, and sign its digest
        id: push
        run: |
          tagged=$IMAGE:${GITHUB_REF_NAME#v}
          buildah manifest push --all --digestfile digest programs "docker://$tagged"
          cosign sign --yes --recursive "$IMAGE@$(cat digest)"
          cosign verify "$IMAGE@$(cat digest)" --certificate-identity "$GITHUB_SERVER_URL/$GITHUB_WORKFLOW_REF" \
            --certificate-oidc-issuer https://token.actions.githubusercontent.com
          echo "reference=$tagged@$(cat digest)" >>"$GITHUB_OUTPUT"

  release:
    needs: [build, image]
    permissions:
      contents: write
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    env:
      GH_REPO: ${{ github.repository }}
      GH_TOKEN: ${{ github.token }}
      IMAGE: ${{ needs.image.outputs.reference }}
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          artifact-ids: ${{ needs.build.outputs.artifact }}
      - run: printf '\n\n### Image for images.programs\n\n    %s\n' "$IMAGE" >>notes.md
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md ./*.tgz ./*.tar.gz ./*.cdx.json
