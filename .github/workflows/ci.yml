# What .ci/run cannot show without an image registry or a Mac: README's two commands, by an ordinary user with the
# images of Apache and Confluent, the action, and the build on macOS. Pull requests are also linted.
name: ci

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  ubuntu:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        image:
          - apache/kafka:4.4.0
          - confluentinc/cp-kafka:8.0.0
    env:
      KAFKA_IMAGE: ${{ matrix.image }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-python@v7
        with:
          python-version-file: .python-version
      - run: sudo compose/host/packages.sh base
      - run: compose/host/compiler.sh --install "$RUNNER_TEMP/gcc" >>"$GITHUB_PATH"
      - run: make run
      - run: sudo env PATH="$PATH" compose/host/packages.sh test
      - run: make test ALL_KEPT=1
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: runs-${{ strategy.job-index }}
          path: runs/

  action:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-latest, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/kchaos
        with: {scenario: minority-outage, options: --repeat 2, release: none}

  # Other versions of clang-format and clang-tidy have other findings.
  lint:
    runs-on: ubuntu-24.04
    container: debian:12
    timeout-minutes: 60
    steps:
      - name: Install Git, which tells the linters what is new
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git make
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v3
      - run: compose/host/packages.sh base
      - run: compose/host/compiler.sh --install "$RUNNER_TEMP/gcc" >>"$GITHUB_PATH"
      - name: Install Python, Node.js, Java and Maven
        run: |
          tools=$RUNNER_TEMP/tools
          micromamba create -q -y -p "$tools" --override-channels -c conda-forge "python=$(cat .python-version)" pip nodejs=26 openjdk=25 maven
          cd "$RUNNER_TEMP"
          PATH=$tools/bin:$PATH mvn -q -B dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory="$tools"
          printf '%s\n' "$tools/bin" "$tools/apache-maven-3.10.3/bin" >>"$GITHUB_PATH"
      - run: make lint

  macos:
    runs-on: macos-15
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - name: Install the libraries
        run: brew install make pkgconf openssl@4 librdkafka jansson libyaml libpcap curl check
      - run: compose/host/packages.sh build unit
      - run: gmake -j"$(getconf _NPROCESSORS_ONLN)" all build/release/unit
      - run: build/release/kchaos validate scenarios/minority-outage.yaml
      - run: gmake test-unit
