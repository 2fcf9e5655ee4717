# For a tag vVERSION: a release with the archives for x86-64 and arm64 and their checksums, and the container image.
# The image goes to the registry in the repository variable CONTAINER_REGISTRY, as OWNER/NAME of this repository.
# GitHub's own registry needs nothing else; another one needs the secrets REGISTRY_USER and REGISTRY_TOKEN.
# The images are also assets of the release, for `docker load`.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  build:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    # The archive needs the glibc of its build, so this is the oldest Ubuntu with OpenSSL 3.
    container: ubuntu:22.04
    timeout-minutes: 45
    env:
      DEBIAN_FRONTEND: noninteractive
    steps:
      - name: Install Git, so that the build knows its commit
        run: |
          apt-get update
          apt-get upgrade -y
          apt-get install -y --no-install-recommends ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - name: Check the tag
        run: |
          version=$(sed -n 's/^VERSION := //p' Makefile)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::the tag is $GITHUB_REF_NAME, but the Makefile has version $version; change one of them"
            exit 1
          fi
      - name: Name this release in the job that init writes
        run: |
          sed -i "s|<owner>/<name>\(.*\)@main|$GITHUB_REPOSITORY\1@$GITHUB_REF_NAME|" docs/ci/github.yml
      - run: compose/host/packages.sh base engine page
      - uses: mamba-org/setup-micromamba@v3
      - run: compose/host/compiler.sh --install "$RUNNER_TEMP/gcc" >>"$GITHUB_PATH"
      - run: make archive container
      - name: Run a scenario from the archive
        run: |
          mkdir /tmp/unpacked
          tar -xzf build/package/kchaos-linux-*.tar.gz -C /tmp/unpacked --strip-components=1
          cd /tmp/unpacked
          test -s share/kchaos/licenses/uplot.txt
          bin/kchaos run minority-outage
      - name: Try and export the image
        run: |
          docker run --rm kchaos validate minority-outage
          docker save kchaos | gzip >"build/package/kchaos-image-$(uname -m).tar.gz"
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.runner }}
          path: build/package/kchaos-*.tar.gz
          if-no-files-found: error

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - name: Push the image
        if: vars.CONTAINER_REGISTRY != ''
        env:
          REGISTRY: ${{ vars.CONTAINER_REGISTRY }}
          REGISTRY_USER: ${{ secrets.REGISTRY_USER || github.actor }}
          REGISTRY_TOKEN: ${{ secrets.REGISTRY_TOKEN || github.token }}
        run: |
          image=$REGISTRY/${GITHUB_REPOSITORY,,}
          version=${GITHUB_REF_NAME#v}
          docker login "$REGISTRY" --username "$REGISTRY_USER" --password-stdin <<<"$REGISTRY_TOKEN"
          for arch in x86_64 aarch64; do
            docker load --input "kchaos-image-$arch.tar.gz"
            docker tag "kchaos:$version" "$image:$version-$arch"
            docker push "$image:$version-$arch"
          done
          docker buildx imagetools create --tag "$image:$version" --tag "$image:latest" "$image:$version"-{x86_64,aarch64}
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          sha256sum kchaos-*.tar.gz >SHA256SUMS
          for archive in kchaos-linux-*.tar.gz; do
            tar -xzOf "$archive" "kchaos-${GITHUB_REF_NAME#v}/README.txt" | sed -n '1s/^/- /p'
          done >notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file notes.md kchaos-*.tar.gz SHA256SUMS
