# For .github/workflows/. The last step must name the repository of kchaos on GitHub, and a release's tag, a branch or
# a commit; without a release, kchaos is built and cached. A failed or inconclusive run fails the job.
name: kafka outages
on:
  pull_request:
  # Name your default branch here. Pull requests share only what a run on it has cached.
  push: {branches: [main, master]}
  workflow_dispatch:
permissions: {contents: read}

jobs:
  outages:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: <owner>/<name>/.github/actions/kchaos@main
        with:
          scenario: node-failures
