# For .github/workflows/. Set the repository variables KCHAOS_REPOSITORY (owner/name) and KCHAOS_VERSION (the tag of a
# release; without one, kchaos is built once and cached). A failed or inconclusive run fails the job.
name: kafka outages
on: [pull_request, workflow_dispatch]
permissions: {contents: read}

jobs:
  outages:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/checkout@v4
        with: {repository: "${{ vars.KCHAOS_REPOSITORY }}", ref: "${{ vars.KCHAOS_VERSION }}", path: .kchaos-action}
      - uses: ./.kchaos-action/.github/actions/kchaos
        with:
          scenario: minority-outage
